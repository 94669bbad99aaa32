-- Each name is looked for in the whole URL.
SELECT u, cutURLParameter(u, ['c', 'e']), cutURLParameter(u, ['e', 'c']), cutURLParameter(u, ['c', 'c']), cutURLParameter(u, ['e', 'c', 'a']), cutURLParameter(u, ['e', 'a']), cutURLParameter(u, 'e')
FROM (SELECT arrayJoin(['?a=1&c=2&e=3', '?a=1&c=2&e=3#f', '?a=1&c=1&c=2', '?c=1&e=2', '?a=1&c=2#e=3', '?a=1&c=2&e=3&', 'x?a=b?c=2&e=3', 'x?a=1#c=2&e=3', '?e=1&c=2&a=3', '']) AS u);
