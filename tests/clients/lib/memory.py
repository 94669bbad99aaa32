"""What a process holds, as the kernel counts it."""
import re

# The environment of a server whose allocator gives freed pages back at once. Else it keeps them for a second, the more the more processors it has.
NOTHING_KEPT = {"_RJEM_MALLOC_CONF": "background_thread:true,dirty_decay_ms:0,muzzy_decay_ms:0"}


def _status(pid, key):
    with open(f"/proc/{pid}/status", encoding="ascii") as file:
        return int(re.search(rf"^{key}:\s+(\d+) kB", file.read(), re.M)[1]) << 10


def resident(pid):
    """Bytes resident now."""
    return _status(pid, "VmRSS")


class Peak:
    """The most that a process held at once since this was made, above what it held then."""

    def __init__(self, pid):
        self.pid, self.before = pid, resident(pid)
        with open(f"/proc/{pid}/clear_refs", "w", encoding="ascii") as file:
            file.write("5")

    def growth(self):
        return _status(self.pid, "VmHWM") - self.before
