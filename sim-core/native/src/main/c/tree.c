// The node's file tree on a machine without user namespaces. It is a directory in memory, the paths in system calls are redirected into it, and
// Landlock denies access to everything else.
#include "supervisor.h"

#include <dirent.h>
#include <linux/landlock.h>
#include <linux/securebits.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>

// Version 1 of Landlock has 13 rights. Version 2 adds renaming across directories, and version 3 adds truncation.
#define ALL_RIGHTS(version) ((1UL << ((version) < 3 ? 12 + (version) : 15)) - 1)
#define READ_FILE (LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE)

char tree_root[32];

void create_tree(void) {
    char name[] = "/dev/shm/orrery-XXXXXX";
    if (!mkdtemp(name)) fail("/dev/shm: %s", strerror(errno));
    strcpy(tree_root, name);
    MUST(chdir(tree_root));
}

void remove_entry(int parent, const char *name) {
    if (!unlinkat(parent, name, 0) || errno != EISDIR) return;
    // The program may have made the directory unreadable or read-only.
    fchmodat(parent, name, 0700, 0);
    DIR *directory = fdopendir(openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW));
    if (!directory) return;
    for (const struct dirent *each; (each = readdir(directory));) {
        if (strcmp(each->d_name, ".") && strcmp(each->d_name, "..")) remove_entry(dirfd(directory), each->d_name);
    }
    closedir(directory);
    unlinkat(parent, name, AT_REMOVEDIR);
}

void remove_tree(void) {
    if (*tree_root) remove_entry(AT_FDCWD, tree_root);
}

static void allow(int rules, const char *path, uint64_t file_rights, uint64_t directory_rights) {
    struct stat status;
    int file = open(path, O_PATH);
    if (file < 0 || fstat(file, &status)) return;
    struct landlock_path_beneath_attr rule = {S_ISDIR(status.st_mode) ? directory_rights : file_rights, file};
    MUST(syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0));
    close(file);
}

void confine_to_tree(void) {
    // A program of root starts without capabilities.
    if (!geteuid()) MUST(prctl(PR_SET_SECUREBITS, SECBIT_NOROOT | SECBIT_NOROOT_LOCKED));
    long version = syscall(SYS_landlock_create_ruleset, 0, 0, LANDLOCK_CREATE_RULESET_VERSION);
    if (version < 1) {
        // The simulator learns this from its probe, and then starts a user's program only if the user allows it.
        send_frame((Frame){.type = WEAKNESS, .id = 1}, "");
        flush_frames();
        return;
    }
    uint64_t rights = ALL_RIGHTS(version);
    int rules = MUST(syscall(SYS_landlock_create_ruleset, &rights, sizeof rights, 0));
    for (char **each = shared_paths; *each; each++) allow(rules, *each, READ_FILE, READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR);
    allow(rules, "/dev/null", LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE, 0);
    allow(rules, tree_root, 0, rights);
    MUST(syscall(SYS_landlock_restrict_self, rules, 0));
}

// Returns a path for a file descriptor of the supervisor if that file is in the tree, and otherwise NULL. Landlock does not cover
// Unix sockets, so the supervisor checks and executes these calls itself.
static const char *if_in_tree(int file) {
    static char link[64];
    char path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return file >= 0 && readlink(link, path, sizeof path - 1) > 0 && to_visible_path(path) ? link : NULL;
}

Outcome use_unix_socket(Thread *t) {
    struct sockaddr_un given = {0}, real = {.sun_family = AF_UNIX};
    peek(t, t->arg[1], &given, t->arg[2] < sizeof given ? t->arg[2] : sizeof given - 1);
    if (!*given.sun_path) return refuse(t, "an abstract Unix socket without user namespaces", EACCES);
    bool binds = t->number == SYS_bind;
    char *slash = strrchr(given.sun_path, '/');
    if (binds && slash) *slash = 0;
    int file = open_as(t, AT_FDCWD, binds && !slash ? "." : *given.sun_path ? given.sun_path : "/", O_PATH), copy = borrow(t, t->arg[0]);
    const char *link = if_in_tree(file), *name = !binds ? "" : slash ? slash + 1 : given.sun_path;
    long result = -ENOENT;
    if (link && snprintf(real.sun_path, sizeof real.sun_path, "%s%s%s", link, binds ? "/" : "", name) < (int)sizeof real.sun_path) {
        int flags = fcntl(copy, F_GETFL);
        fcntl(copy, F_SETFL, flags | O_NONBLOCK);
        result = (binds ? bind : connect)(copy, (struct sockaddr *)&real, sizeof real) ? -errno : 0;
        fcntl(copy, F_SETFL, flags);
    }
    close(copy);
    close(file);
    return respond(t, result);
}

Outcome working_directory(Thread *t) {
    char path[PATH_MAX];
    visible_path_of(t, AT_FDCWD, path);
    if (strlen(path) >= t->arg[1]) return respond(t, -ERANGE);
    poke(t, t->arg[0], path, strlen(path) + 1);
    return respond(t, strlen(path) + 1);
}
