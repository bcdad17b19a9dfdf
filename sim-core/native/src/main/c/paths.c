// The paths that the program uses. Without namespaces, the supervisor resolves them as the kernel would in the node's tree.
#include "supervisor.h"

#define MAX_LINKS 40

// A real path that never exists.
#define NOWHERE "/proc/self/hidden/file"

char **shared_paths, **hidden_paths;

bool is_below(const char *path, const char *directory) {
    size_t length = strlen(directory);
    return !strncmp(path, directory, length) && (!path[length] || path[length] == '/');
}

static bool is_below_any(const char *path, char **directories) {
    for (char **each = directories; each && *each; each++) {
        if (is_below(path, *each)) return true;
    }
    return false;
}

bool is_shared(const char *path) { return is_below_any(path, shared_paths); }

bool is_hidden(const char *path) { return is_below_any(path, hidden_paths); }

bool join(char path[PATH_MAX], const char *first, const char *second, const char *third) {
    char joined[PATH_MAX];
    bool fits = snprintf(joined, sizeof joined, "%s%s%s", first, second, third) < PATH_MAX;
    strcpy(path, fits ? joined : NOWHERE);
    return fits;
}

static bool read_link(int directory, const char *link, char target[PATH_MAX]) {
    ssize_t length = readlinkat(directory, link, target, PATH_MAX - 1);
    target[length < 0 ? 0 : length] = 0;
    return length > 0;
}

bool real_path_of(int file, char path[PATH_MAX]) {
    char link[64];
    snprintf(link, sizeof link, "self/fd/%d", file);
    return read_link(real_proc, link, path);
}

bool to_visible_path(char path[PATH_MAX]) {
    if (has_namespaces) return true;
    if (!is_below(path, tree_root)) return false;
    const char *rest = path[strlen(tree_root)] ? path + strlen(tree_root) : "/";
    memmove(path, rest, strlen(rest) + 1);
    return true;
}

// Gets the real path for a visible path without links, followed by a rest that the kernel resolves.
static void place(const char *visible, const char *rest, char real[PATH_MAX]) {
    if (is_hidden(visible)) strcpy(real, NOWHERE);
    else join(real, is_shared(visible) ? "" : tree_root, visible, rest);
}

// Replaces a path by its real path. The walk starts at a visible directory, which is empty for the root, and changes that too.
static void walk(char reached[PATH_MAX], char path[PATH_MAX], bool follows_last) {
    const char *rest = path;
    for (int links = 0; rest[strspn(rest, "/")];) {
        char name[PATH_MAX], real[PATH_MAX];
        rest += strspn(rest, "/");
        size_t length = strcspn(rest, "/");
        memcpy(name, rest, length);
        name[length] = 0;
        rest += length;
        bool is_last = !rest[strspn(rest, "/")];
        if (!strcmp(name, ".") || !strcmp(name, "..")) {
            if (name[1] && *reached) *strrchr(reached, '/') = 0;
            if (!is_last) continue;
            // A directory cannot be deleted or renamed under such a name.
            rest = "/.";
            break;
        }
        join(reached, reached, "/", name);
        if (!*rest && !follows_last) break;
        place(reached, "", real);
        struct stat status;
        if (lstat(real, &status)) break;
        if (S_ISDIR(status.st_mode)) continue;
        if (!S_ISLNK(status.st_mode) || ++links > MAX_LINKS || !read_link(AT_FDCWD, real, name)) break;
        *(*name == '/' ? reached : strrchr(reached, '/')) = 0;
        join(path, name, rest, "");
        rest = path;
    }
    place(reached, rest, path);
}

bool to_real_path(char path[PATH_MAX]) {
    if (has_namespaces || *path != '/' || is_below(path, tree_root)) return false;
    walk((char[PATH_MAX]){""}, path, true);
    return true;
}

// Gets the entry of the real /proc for a thread's file descriptor, or for its working directory.
static void link_to(const Thread *t, int file, char link[64]) {
    pid_t process = find_thread(t->process)->real_id;
    if (file == AT_FDCWD) snprintf(link, 64, "%d/cwd", process);
    else snprintf(link, 64, "%d/fd/%d", process, file);
}

bool visible_path_of(const Thread *t, int file, char path[PATH_MAX]) {
    char link[64];
    link_to(t, file, link);
    return read_link(real_proc, link, path) && (to_visible_path(path) || is_shared(path));
}

// Replaces a path that a thread has passed by its real path, and returns whether that was necessary.
static bool translate(const Thread *t, int directory, char path[PATH_MAX], bool follows_last) {
    char start[PATH_MAX] = "";
    if (has_namespaces || !*path || !strcmp(path, ".")) return false;
    if (*path != '/' && !visible_path_of(t, directory, start)) return false;
    if (!strcmp(start, "/")) *start = 0;
    // The kernel tells a script its real path.
    to_visible_path(path);
    walk(start, path, follows_last);
    return true;
}

static int open_untranslated(const Thread *t, int directory, const char *path, int flags) {
    if (*path == '/') return open(path, flags);
    char link[64], whole[PATH_MAX];
    link_to(t, directory, link);
    join(whole, link, "/", path);
    return openat(real_proc, *path ? whole : "", flags);
}

int open_as(const Thread *t, int directory, const char *path, int flags) {
    char real[PATH_MAX];
    strcpy(real, path);
    translate(t, directory, real, !(flags & O_NOFOLLOW));
    return open_untranslated(t, directory, real, flags);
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

bool opens_link_target(int flags) { return !(flags & O_NOFOLLOW) && !((flags & O_CREAT) && (flags & O_EXCL)); }

// Returns whether a call follows a symbolic link at the end of the path in one of its arguments.
static bool follows_link(long number, const uint64_t arg[6], int index) {
    switch (number) {
    case SYS_creat: case SYS_stat: case SYS_statfs: case SYS_access: case SYS_faccessat: case SYS_chdir: case SYS_truncate:
    case SYS_execve: return true;
    case SYS_open: case SYS_openat: return opens_link_target(arg[index + 1]);
    case SYS_newfstatat: case SYS_faccessat2: return !(arg[3] & AT_SYMLINK_NOFOLLOW);
    case SYS_linkat: return index == 1 && (arg[4] & AT_SYMLINK_FOLLOW);
    default: return false;
    }
}

static bool is_same_file(const Thread *t, const char *given, const char *real) {
    struct stat first, second;
    int file = open_untranslated(t, AT_FDCWD, given, O_PATH);
    bool exist = !fstat(file, &first) && !stat(real, &second);
    close(file);
    return exist && first.st_dev == second.st_dev && first.st_ino == second.st_ino;
}

bool redirect_paths(Thread *t, long number, uint64_t arg[6]) {
    unsigned paths = has_namespaces ? 0 : path_arguments(number);
    bool has_directories = !(paths & 1) && number != SYS_symlink;
    for (int i = 0, used = 0, previous = AT_FDCWD; i < 6; previous = arg[i++]) {
        char given[PATH_MAX];
        if (!(paths >> i & 1) || !arg[i] || !peek_path(t, arg[i], given)) continue;
        char *copy = strcpy(scratch->paths[used++], given);
        if (!translate(t, has_directories ? previous : AT_FDCWD, copy, follows_link(number, arg, i))) continue;
        // A program learns the path with which it was executed.
        if (number != SYS_execve || !is_same_file(t, given, copy)) arg[i] = address_in_program(copy);
    }
    return paths;
}
