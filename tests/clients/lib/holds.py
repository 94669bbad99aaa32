"""Ways to hold a server at a known point, or to fail it there, so that what happens is a function of the test."""
import contextlib
import fcntl
import signal
import struct
import subprocess

from lib.wait import until


@contextlib.contextmanager
def held_file(server, name):
    """Makes a CSV file of one row for `file()`. Whoever opens it waits until the block ends (the kernel's lease); the function that
    is given returns when somebody does."""
    path = server.data / "user_files" / name
    path.parent.mkdir(exist_ok=True)
    path.write_text("1\n")
    with open(path) as file:
        # The holder is told by a signal; this one does nothing.
        fcntl.fcntl(file, fcntl.F_SETSIG, signal.SIGURG)
        fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
        yield lambda: until(lambda: fcntl.fcntl(file, fcntl.F_GETLEASE) != fcntl.F_WRLCK, what=f"a reader of {name}")


HOOKS = """
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static void before_sync(int fd) {
    char link[32], path[4096] = "", thread[16] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%%d", fd);
    readlink(link, path, sizeof path - 1);
    prctl(PR_GET_NAME, thread);
    %s
}
int fsync(int fd) { before_sync(fd); return syscall(SYS_fsync, fd); }
int fdatasync(int fd) { before_sync(fd); return syscall(SYS_fdatasync, fd); }

int open64(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    int mode = va_arg(more, int);
    va_end(more);
    %s
    return syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}
"""


def hooked(folder, syncs="", opens=""):
    """The environment of a server that runs some C ahead of each sync and each open. It has the file's `path`, and of a sync the name
    of the `thread`."""
    return preloaded(folder / "hooks.so", HOOKS % (syncs, opens))


def holding_merges(path):
    """The environment of a server in which no part that a merge or a mutation has written becomes durable while this file is `there`."""
    return hooked(path.parent, syncs=f'while (!strncmp(thread, "merge-", 6) && strstr(path, ".part") && !access("{path}", F_OK)) usleep(1000);')


@contextlib.contextmanager
def there(path):
    path.touch()
    try:
        yield
    finally:
        path.unlink()


def preloaded(library, source):
    subprocess.run(["cc", "-shared", "-fPIC", "-w", "-x", "c", "-o", library, "-"], input=source, text=True, check=True)
    return {"LD_PRELOAD": str(library)}


PROCESSORS = """
#define _GNU_SOURCE
#include <sched.h>

int sched_getaffinity(pid_t pid, size_t size, cpu_set_t *set) {
    CPU_ZERO_S(size, set);
    for (int i = 0; i < %d; i++) CPU_SET_S(i, size, set);
    return 0;
}
"""


def with_processors(folder, count):
    """The environment of a server that starts threads for so many processors, unless its cgroup has a quota of fewer."""
    return preloaded(folder / "processors.so", PROCESSORS % count)


CLOCK = """
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static volatile long *ahead;
__attribute__((constructor)) static void map(void) { ahead = mmap(0, 8, PROT_READ, MAP_SHARED, open("%s", O_RDONLY), 0); }

int clock_gettime(clockid_t clock, struct timespec *time) {
    int failed = syscall(SYS_clock_gettime, clock, time);
    if (!failed && ahead && clock == CLOCK_REALTIME) time->tv_sec += *ahead;
    return failed;
}
"""


class WallClock:
    """The time of day of the servers that have its `env`."""

    def __init__(self, folder):
        self.path = folder / "ahead"
        self.path.write_bytes(bytes(8))
        self.env = preloaded(folder / "clock.so", CLOCK % self.path)

    def set(self, ahead):
        """From now on it is so many seconds ahead of the machine's."""
        with open(self.path, "r+b") as file:
            file.write(struct.pack("q", ahead))
