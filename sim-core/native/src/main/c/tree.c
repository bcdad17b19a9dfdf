// The node's file tree on a machine without user namespaces. It is a directory in memory, the paths in system calls are redirected into it, and
// Landlock denies access to everything else.
#include "supervisor.h"

#include <ftw.h>
#include <linux/landlock.h>
#include <linux/securebits.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>

// Version 1 of Landlock has 13 rights. Version 2 adds renaming across directories, and version 3 adds truncation.
#define ALL_RIGHTS(version) ((1UL << ((version) < 3 ? 12 + (version) : 15)) - 1)
#define READ_FILE (LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE)

// Empty with namespaces.
static char root[32];
static char **shared_paths;

static bool is_below(const char *path, const char *directory) {
    size_t length = strlen(directory);
    return !strncmp(path, directory, length) && (!path[length] || path[length] == '/');
}

void create_tree(char **shared) {
    char name[] = "/dev/shm/orrery-XXXXXX";
    if (!mkdtemp(name)) fail("/dev/shm: %s", strerror(errno));
    strcpy(root, name);
    shared_paths = shared;
    MUST(chdir(root));
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *position) {
    (void)status;
    (void)position;
    // The program may have made a directory unreadable.
    if (type == FTW_DNR && !chmod(path, 0700)) nftw(path, remove_entry, 64, FTW_DEPTH | FTW_PHYS);
    remove(path);
    return 0;
}

void remove_tree(void) {
    if (*root) nftw(root, remove_entry, 64, FTW_DEPTH | FTW_PHYS);
}

// Resolves the dots in an absolute path.
static void normalize(const char *path, char plain[PATH_MAX]) {
    size_t length = 0;
    for (size_t count; *path; path += count) {
        path += strspn(path, "/");
        count = strcspn(path, "/");
        if (count == 2 && !strncmp(path, "..", 2)) {
            while (length && plain[--length] != '/') {}
        } else if (count != 1 || *path != '.') {
            plain[length++] = '/';
            memcpy(plain + length, path, count);
            length += count;
        }
    }
    plain[length] = 0;
}

static bool is_shared(const char *path) {
    for (char **each = shared_paths; *each; each++) {
        if (is_below(path, *each)) return true;
    }
    return false;
}

bool to_real_path(char path[PATH_MAX]) {
    char plain[PATH_MAX];
    if (!*root || *path != '/' || is_below(path, root)) return false;
    normalize(path, plain);
    // A shared link may point to a file that is not shared.
    if (is_shared(plain) && (!realpath(path, plain) || is_shared(plain))) return false;
    if (snprintf(path, PATH_MAX, "%s%s", root, plain) >= PATH_MAX) *path = 0;
    return true;
}

bool to_visible_path(char path[PATH_MAX]) {
    if (!*root) return true;
    if (!is_below(path, root)) return false;
    const char *rest = path[strlen(root)] ? path + strlen(root) : "/";
    memmove(path, rest, strlen(rest) + 1);
    return true;
}

// Returns a bit for each argument of a call that is a path.
static unsigned path_arguments(long number) {
    switch (number) {
    case SYS_open: case SYS_creat: case SYS_stat: case SYS_lstat: case SYS_statfs: case SYS_access: case SYS_readlink: case SYS_chdir:
    case SYS_mkdir: case SYS_rmdir: case SYS_unlink: case SYS_truncate: case SYS_execve: return 1;
    case SYS_openat: case SYS_newfstatat: case SYS_faccessat: case SYS_faccessat2: case SYS_readlinkat: case SYS_mkdirat: case SYS_unlinkat:
    case SYS_symlink: return 2;
    case SYS_rename: case SYS_link: return 1 | 2;
    case SYS_renameat: case SYS_renameat2: case SYS_linkat: return 2 | 8;
    case SYS_symlinkat: return 4;
    default: return 0;
    }
}

bool redirect_paths(Thread *t, long number, uint64_t arg[6]) {
    unsigned paths = *root ? path_arguments(number) : 0;
    for (int i = 0, used = 0; i < 6; i++) {
        char *copy = scratch->paths[used];
        if (!(paths >> i & 1) || !peek_path(t, arg[i], copy) || !to_real_path(copy)) continue;
        arg[i] = address_in_program(copy);
        used = 1;
    }
    return paths;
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
        report_weakness("this Linux kernel allows neither user namespaces nor Landlock, so the program can read and write your files; run only"
                        " programs that you trust");
        return;
    }
    uint64_t rights = ALL_RIGHTS(version);
    int rules = MUST(syscall(SYS_landlock_create_ruleset, &rights, sizeof rights, 0));
    for (char **each = shared_paths; *each; each++) allow(rules, *each, READ_FILE, READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR);
    allow(rules, "/dev/null", LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE, 0);
    allow(rules, root, 0, rights);
    MUST(syscall(SYS_landlock_restrict_self, rules, 0));
}

// Returns a path for a file descriptor of the supervisor if that file is in the tree, and otherwise NULL. Landlock covers neither the modes of
// files nor Unix sockets, so the supervisor checks and executes these calls itself.
static const char *if_in_tree(int file) {
    static char link[64];
    char path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return file >= 0 && readlink(link, path, sizeof path - 1) > 0 && to_visible_path(path) ? link : NULL;
}

Outcome change_mode(Thread *t) {
    char path[PATH_MAX];
    bool is_relative = t->number == SYS_fchmodat;
    int file = t->number == SYS_fchmod ? borrow(t, t->arg[0])
        : peek_path(t, t->arg[is_relative], path) ? locate(t, is_relative ? (int)t->arg[0] : AT_FDCWD, path) : -1;
    const char *link = if_in_tree(file);
    long result = file < 0 ? -ENOENT : !link ? -EROFS : chmod(link, t->arg[is_relative + 1]) ? -errno : 0;
    close(file);
    return respond(t, result);
}

Outcome use_unix_socket(Thread *t) {
    struct sockaddr_un given = {0}, real = {.sun_family = AF_UNIX};
    peek(t, t->arg[1], &given, t->arg[2] < sizeof given ? t->arg[2] : sizeof given - 1);
    if (!*given.sun_path) return refuse(t, "an abstract Unix socket without user namespaces", EACCES);
    bool binds = t->number == SYS_bind;
    char *slash = strrchr(given.sun_path, '/');
    if (binds && slash) *slash = 0;
    int file = locate(t, AT_FDCWD, binds && !slash ? "." : *given.sun_path ? given.sun_path : "/"), copy = borrow(t, t->arg[0]);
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
    char link[64], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "%d/cwd", find_thread(t->process)->real_id);
    MUST(readlinkat(real_proc, link, path, sizeof path - 1));
    to_visible_path(path);
    if (strlen(path) >= t->arg[1]) return respond(t, -ERANGE);
    poke(t, t->arg[0], path, strlen(path) + 1);
    return respond(t, strlen(path) + 1);
}
