// The modes and times of files. The kernel has the modes, the supervisor has the times, and the disk keeps both for the next boot.
#include "supervisor.h"

// The data of the frame ATTRIBUTES, after the path.
typedef struct {
    int64_t mode;
    Times times;
} Attributes;

void put_attributes(const char *data) {
    Attributes attributes;
    memcpy(&attributes, data + strlen(data) + 1, sizeof attributes);
    char path[PATH_MAX];
    join(path, tree_root, data, "");
    struct stat status;
    require(stat(path, &status), data);
    if ((status.st_mode & 07777) != attributes.mode) require(chmod(path, attributes.mode), data);
    inode_of(&status)->times = attributes.times;
}

void mark_changed(const File *file) {
    if (!file->exists) return;
    Times *times = &inode_of(&file->status)->times;
    times->changed = now + wall_offset;
    Attributes attributes = {file->status.st_mode & 07777, *times};
    if (file->is_on_disk) send_to_disk((Frame){.type = ATTRIBUTES}, file->path, &attributes, sizeof attributes);
}

void mark_modified(const File *file) {
    if (file->exists) inode_of(&file->status)->times.modified = now + wall_offset;
    mark_changed(file);
}

void mark_created(const File *file) {
    if (file->exists) inode_of(&file->status)->times.accessed = now + wall_offset;
    mark_modified(file);
}

// Returns whether a file belongs to the node. Landlock does not protect the attributes of other files, so the supervisor checks this itself.
static bool is_own(int file) {
    char path[PATH_MAX];
    if (!real_path_of(file, path)) return false;
    if (!strncmp(path, "pipe:", strlen("pipe:")) || !strncmp(path, "socket:", strlen("socket:"))) return true;
    return *path == '/' && to_visible_path(path) && !is_shared(path);
}

// Before Linux 6.2, Landlock lets a program truncate any file.
bool is_foreign_file(Thread *t, int directory, const char *path) {
    if (has_namespaces) return false;
    struct stat status;
    int file = open_as(t, directory, path, O_PATH);
    bool is_foreign = !fstat(file, &status) && S_ISREG(status.st_mode) && status.st_nlink && !is_own(file);
    close(file);
    return is_foreign;
}

// Opens the file whose attributes a call changes; without a path, that is the descriptor. Returns a negated error number if it fails.
static int open_own(Thread *t, int descriptor, uint64_t path, int flags) {
    if (flags & ~(AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)) return -EINVAL;
    if (!path && descriptor == AT_FDCWD) return -EFAULT;
    int file = path ? open_argument(t, descriptor, path, flags) : borrow(t, descriptor);
    if (file < 0) return path ? -errno : -EBADF;
    int error = !path && (fcntl(file, F_GETFL) & O_PATH) ? EBADF : is_own(file) ? 0 : EROFS;
    if (error) close(file);
    return error ? -error : file;
}

Outcome change_mode(Thread *t) {
    bool is_relative = t->number == SYS_fchmodat || t->number == CALL_FCHMODAT2;
    int descriptor = t->number == SYS_chmod ? AT_FDCWD : (int)t->arg[0];
    int copy = open_own(t, descriptor, t->number == SYS_fchmod ? 0 : t->arg[is_relative], t->number == CALL_FCHMODAT2 ? t->arg[3] : 0);
    if (copy < 0) return respond(t, copy);
    char link[64];
    snprintf(link, sizeof link, "self/fd/%d", copy);
    File file;
    examine(copy, &file);
    mode_t mode = t->arg[is_relative + 1] & 07777;
    long result = S_ISLNK(file.status.st_mode) ? -EOPNOTSUPP : fchmodat(real_proc, link, mode, 0) ? -errno : 0;
    examine(copy, &file);
    close(copy);
    if (!result) mark_changed(&file);
    return respond(t, result);
}

// As in a namespace, the node's only user is the only valid owner.
Outcome change_owner(Thread *t) {
    bool is_relative = t->number == SYS_fchownat, has_path = t->number != SYS_fchown;
    int flags = is_relative ? t->arg[4] : t->number == SYS_lchown ? AT_SYMLINK_NOFOLLOW : 0;
    int copy = open_own(t, is_relative || !has_path ? (int)t->arg[0] : AT_FDCWD, has_path ? t->arg[is_relative] : 0, flags);
    if (copy < 0) return respond(t, copy);
    close(copy);
    int user = t->arg[is_relative + 1], group = t->arg[is_relative + 2];
    return respond(t, (user == USER || user == -1) && (group == USER || group == -1) ? 0 : -EINVAL);
}

// Replaces a time by the first or the second time that a call has passed. Returns a negated error number, or 0.
static int read_new_time(Thread *t, uint64_t address, int index, int64_t *time) {
    struct timespec given = {0};
    size_t bytes = t->number == SYS_utime ? sizeof given.tv_sec : sizeof given;
    bool has_nanoseconds = t->number == SYS_utimensat;
    if (address && !peek(t, address + index * bytes, &given, bytes)) return -EFAULT;
    if (has_nanoseconds && given.tv_nsec == UTIME_OMIT) return 0;
    int64_t unit = has_nanoseconds ? 1 : MICROSECOND, most = FOREVER / SECOND - 1;
    if (!address || (has_nanoseconds && given.tv_nsec == UTIME_NOW)) *time = now + wall_offset;
    else if (given.tv_nsec < 0 || given.tv_nsec >= SECOND / unit) return -EINVAL;
    else *time = (given.tv_sec > most ? most : given.tv_sec < -most ? -most : given.tv_sec) * SECOND + given.tv_nsec * unit;
    return 0;
}

Outcome change_times(Thread *t) {
    bool is_relative = t->number == SYS_utimensat;
    int copy = open_own(t, is_relative ? (int)t->arg[0] : AT_FDCWD, t->arg[is_relative], is_relative ? t->arg[3] : 0);
    if (copy < 0) return respond(t, copy);
    File file;
    examine(copy, &file);
    close(copy);
    // Earlier writes through mmap must not change the time later.
    store_mapped_files();
    Times times = inode_of(&file.status)->times;
    int result = read_new_time(t, t->arg[is_relative + 1], 0, &times.accessed);
    if (!result) result = read_new_time(t, t->arg[is_relative + 1], 1, &times.modified);
    if (result) return respond(t, result);
    inode_of(&file.status)->times = times;
    mark_changed(&file);
    return respond(t, 0);
}
