// The calls that open, create, rename and delete files. The kernel goes before the disk, because only the kernel knows whether a call is valid.
#include "supervisor.h"

#define TEMPORARY_COPY "/proc/.copy"

// An entry of a directory, which need not exist.
typedef struct {
    File file, parent;
} Name;

static void resolve_path(Thread *t, int directory, const char *path, Name *name) {
    char given[PATH_MAX];
    strcpy(given, path);
    for (size_t end = strlen(given); end > 1 && given[end - 1] == '/'; end--) given[end - 1] = 0;
    char *slash = strrchr(given, '/');
    const char *last = slash ? slash + 1 : given;
    if (slash) *slash = 0;
    int parent = open_as(t, directory, !slash ? "." : *given ? given : "/", O_PATH | O_DIRECTORY);
    File *file = &name->file;
    file->exists = !fstatat(parent, last, &file->status, AT_SYMLINK_NOFOLLOW);
    if (!file->exists) file->status = (struct stat){0};
    file->is_on_disk = examine(parent, &name->parent) && join(file->path, name->parent.path, last, S_ISDIR(file->status.st_mode) ? "/" : "");
    close(parent);
}

// Resolves the path in an argument. In a relative call, the previous argument is its directory.
static void resolve(Thread *t, bool is_relative, int argument, Name *name) {
    char path[PATH_MAX];
    if (!peek_path(t, t->arg[argument], path)) *path = 0;
    resolve_path(t, is_relative ? (int)t->arg[argument - 1] : AT_FDCWD, path, name);
}

// The names on the simulated disk are strings of Java.
static bool has_invalid_name(const File *file) { return file->is_on_disk && mbstowcs(NULL, file->path, 0) == (size_t)-1; }

static Outcome refuse_name(Thread *t) { return refuse(t, "a file name in " DATA " that is not UTF-8", EILSEQ); }

static Outcome store_creation(Thread *t, long result, const Name *name) {
    const File *file = &name->file;
    Outcome outcome = file->is_on_disk ? store_change(t, result, (Frame){.type = WRITE}, file->path, NULL, 0) : respond(t, result);
    mark_created(file);
    mark_modified(&name->parent);
    return outcome;
}

// Lets the thread open a path.
static long perform_open(Thread *t, int directory, const char *path, int flags, int mode) {
    // Files in memory support O_DIRECT only since Linux 6.6.
    return perform(t, SYS_openat, (uint64_t[6]){directory, pass_path(path), flags & ~O_DIRECT, mode});
}

Outcome open_content(Thread *t, int flags, void *content, size_t length) {
    char path[PATH_MAX];
    join(path, tree_root, TEMPORARY_COPY, "");
    int file = MUST(open(path, O_WRONLY | O_CREAT | O_EXCL, 0444));
    MUST(write(file, content, length));
    close(file);
    free(content);
    long result = perform_open(t, AT_FDCWD, TEMPORARY_COPY, flags, 0);
    unlink(path);
    return respond(t, result);
}

static Outcome create_or_truncate(Thread *t, int directory, char path[PATH_MAX], int flags, int mode) {
    Name name;
    resolve_path(t, directory, path, &name);
    if (has_invalid_name(&name.file)) return refuse_name(t);
    // A link may lead into DATA.
    bool is_link = S_ISLNK(name.file.status.st_mode);
    if (changing && (name.file.is_on_disk || is_link)) return await_other_change(t);
    if (is_link) {
        int target = open_as(t, directory, path, O_PATH);
        examine(target, &name.file);
        close(target);
    }
    long result = perform_open(t, directory, path, flags, mode);
    if (result < 0) return respond(t, result);
    if ((flags & O_TRUNC) && S_ISREG(name.file.status.st_mode)) return store_truncation(t, result, &name.file, 0);
    if (name.file.exists) return respond(t, result);
    if (is_link) visible_path_of(t, result, path);
    resolve_path(t, directory, path, &name);
    return store_creation(t, result, &name);
}

static Outcome create_unnamed(Thread *t, int directory, const char *path, int flags, int mode) {
    long result = perform_open(t, directory, path, flags, mode);
    File file;
    int copy = open_descriptor(t, result < 0 ? -1 : result);
    examine(copy, &file);
    close(copy);
    mark_created(&file);
    return respond(t, result);
}

// Gets the path of a file descriptor if it is a regular file that has a name.
static bool find_regular_file(const Thread *t, int descriptor, char path[PATH_MAX]) {
    struct stat status;
    int copy = open_descriptor(t, descriptor);
    bool is_regular = !fstat(copy, &status) && S_ISREG(status.st_mode) && status.st_nlink;
    close(copy);
    return is_regular && visible_path_of(t, descriptor, path);
}

Outcome open_file(Thread *t) {
    bool is_relative = t->number == SYS_openat, is_creat = t->number == SYS_creat;
    int directory = is_relative ? (int)t->arg[0] : AT_FDCWD;
    int flags = is_creat ? O_WRONLY | O_CREAT | O_TRUNC : t->arg[is_relative + 1], mode = t->arg[is_creat ? 1 : is_relative + 2];
    char path[PATH_MAX];
    if (!peek_path(t, t->arg[is_relative], path)) return RUNS;
    int descriptor = descriptor_in(path);
    if (descriptor >= 0 && !find_regular_file(t, descriptor, path)) {
        long copy = perform(t, SYS_fcntl, (uint64_t[6]){descriptor, flags & O_CLOEXEC ? F_DUPFD_CLOEXEC : F_DUPFD});
        return respond(t, copy == -EBADF ? -ENOENT : copy);
    }
    if (is_below(path, "/proc") || is_below(path, "/sys")) return open_kernel_file(t, path, flags);
    if ((flags & O_TMPFILE) == O_TMPFILE) return create_unnamed(t, directory, path, flags, mode);
    if ((flags & O_TRUNC) && !(flags & O_PATH) && is_foreign_file(t, directory, path)) return respond(t, -EACCES);
    if ((flags & (O_CREAT | O_TRUNC)) && !(flags & O_PATH)) return create_or_truncate(t, directory, path, flags, mode);
    size_t length;
    void *content = flags & O_ACCMODE ? NULL : read_bytecode(t, directory, path, &length);
    if (content) return open_content(t, flags, content, length);
    if (!(flags & O_ACCMODE)) close(look_up(t, directory, path, 0));
    return descriptor >= 0 || (flags & O_DIRECT) ? respond(t, perform_open(t, directory, path, flags, mode)) : RUNS;
}

// Executes a call that creates the path in an argument.
static Outcome create(Thread *t, bool is_relative, int argument) {
    long result = perform(t, t->number, t->arg);
    if (result) return respond(t, result);
    Name name;
    resolve(t, is_relative, argument, &name);
    return store_creation(t, 0, &name);
}

Outcome make_directory(Thread *t) {
    bool is_relative = t->number == SYS_mkdirat;
    Name name;
    resolve(t, is_relative, is_relative, &name);
    if (name.file.exists) return RUNS;
    if (has_invalid_name(&name.file)) return refuse_name(t);
    return changing && name.file.is_on_disk ? await_other_change(t) : create(t, is_relative, is_relative);
}

Outcome make_link(Thread *t) {
    int last = t->number == SYS_linkat ? 3 : t->number == SYS_symlinkat ? 2 : 1;
    bool is_relative = last > 1;
    Name name;
    resolve(t, is_relative, last, &name);
    if (name.file.is_on_disk) return refuse(t, "a hard or symbolic link in " DATA, EPERM);
    if (t->number == SYS_symlink || t->number == SYS_symlinkat) return create(t, is_relative, last);
    int flags = is_relative ? t->arg[4] : 0;
    if (!(flags & AT_SYMLINK_FOLLOW)) flags |= AT_SYMLINK_NOFOLLOW;
    File original;
    int copy = open_argument(t, is_relative ? (int)t->arg[0] : AT_FDCWD, t->arg[is_relative], flags);
    long result = examine(copy, &original) ? -EXDEV : perform(t, t->number, t->arg);
    close(copy);
    if (!result) {
        mark_changed(&original);
        mark_modified(&name.parent);
    }
    return respond(t, result);
}

// Unix sockets are not stored.
static bool is_stored(const File *file) { return file->is_on_disk && file->exists && !S_ISSOCK(file->status.st_mode); }

static Outcome store_deletion(Thread *t, const File *file) {
    mark_changed(file);
    return is_stored(file) ? store_change(t, 0, (Frame){.type = DELETE}, file->path, NULL, 0) : respond(t, 0);
}

// With namespaces, DATA is a mount point, so the kernel protects it.
static bool is_disk_root(const Name *name) {
    struct stat root;
    return !name->file.is_on_disk && !stat(".", &root) && root.st_dev == name->file.status.st_dev && root.st_ino == name->file.status.st_ino;
}

Outcome delete_file(Thread *t) {
    bool is_relative = t->number == SYS_unlinkat;
    Name name;
    resolve(t, is_relative, is_relative, &name);
    if (is_disk_root(&name)) return respond(t, -EBUSY);
    if (changing && is_stored(&name.file)) return await_other_change(t);
    long result = perform(t, t->number, t->arg);
    if (result) return respond(t, result);
    mark_modified(&name.parent);
    return store_deletion(t, &name.file);
}

Outcome rename_file(Thread *t) {
    bool is_relative = t->number != SYS_rename;
    if (t->number == SYS_renameat2 && (unsigned)t->arg[4] > 1) return refuse(t, "a rename that exchanges files", EINVAL);
    Name from, to;
    resolve(t, is_relative, is_relative, &from);
    resolve(t, is_relative, is_relative ? 3 : 1, &to);
    if (from.parent.status.st_nlink && to.parent.status.st_nlink && from.file.is_on_disk != to.file.is_on_disk) return respond(t, -EXDEV);
    if (is_disk_root(&from) || is_disk_root(&to)) return respond(t, -EBUSY);
    if (has_invalid_name(&to.file)) return refuse_name(t);
    if (changing && from.file.is_on_disk && from.file.exists) return await_other_change(t);
    long result = perform(t, t->number, t->arg);
    if (result || from.file.status.st_ino == to.file.status.st_ino) return respond(t, result);
    mark_changed(&from.file);
    mark_modified(&from.parent);
    mark_modified(&to.parent);
    if (!is_stored(&from.file)) return store_deletion(t, &to.file);
    if (!to.file.exists && S_ISDIR(from.file.status.st_mode)) join(to.file.path, to.file.path, "/", "");
    return store_change(t, 0, (Frame){.type = RENAME}, from.file.path, to.file.path, strlen(to.file.path));
}
