// Changes of files. The program reads its files from memory, and each change in DATA also goes to the simulated disk, which decides how long it
// takes, whether it fails, and what a crash keeps.
#include "supervisor.h"

#include <sys/mman.h>
#include <sys/uio.h>

// One write is limited to this size.
#define MAX_WRITE_BYTES (256 << 20)

#define TEMPORARY_COPY "/proc/.copy"

// The thread whose change is on its way to the disk. Other changes wait, so that both copies of a file change in the same order.
static pid_t changing;

// Whether the kernel must still execute that thread's call, once the disk has accepted the change.
static bool must_perform;

// Writes part of a file when the node boots. A path that ends with a slash is a directory.
void put_file(Frame frame, const char *data) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "..%s", data);
    // The disk has no permissions, so any file may be a script.
    int file = open(path, O_WRONLY | O_CREAT, 0700);
    size_t header = strlen(data) + 1;
    if (file < 0) {
        make_parents(path, 0700);
        if (data[header - 2] == '/') return;
        file = require(open(path, O_WRONLY | O_CREAT, 0700), data);
    }
    MUST(ftruncate(file, frame.second));
    MUST(pwrite(file, data + header, frame.length - header, frame.first));
    close(file);
}

// Returns whether one of the supervisor's file descriptors is in DATA, and if so gets its path. That of a directory ends with a slash.
static bool find_on_disk(int file, struct stat *status, char path[PATH_MAX]) {
    if (fstat(file, status) || status->st_dev != disk_device || !status->st_nlink) return false;
    char link[64];
    snprintf(link, sizeof link, "self/fd/%d", file);
    long length = MUST(readlinkat(real_proc, link, path, PATH_MAX - NAME_MAX - 3));
    strcpy(path + length, S_ISDIR(status->st_mode) ? "/" : "");
    return to_visible_path(path) && !strncmp(path, DATA "/", strlen(DATA "/"));
}

// A path that a thread has passed to a call.
typedef struct {
    // Whether its directory is in DATA. The other members are valid only then.
    bool is_on_disk, exists;
    struct stat status;
    char path[PATH_MAX];
} Name;

static void resolve(Thread *t, int directory, uint64_t address, Name *name) {
    char given[PATH_MAX];
    name->is_on_disk = false;
    if (!peek_path(t, address, given) || !*given) return;
    for (size_t end = strlen(given) - 1; end && given[end] == '/'; end--) given[end] = 0;
    char *slash = strrchr(given, '/');
    const char *last = slash ? slash + 1 : given;
    if (slash) *slash = 0;
    int parent = open_as(t, directory, !slash ? "." : *given ? given : "/", O_PATH);
    if (find_on_disk(parent, &name->status, name->path) && S_ISDIR(name->status.st_mode) && strlen(last) <= NAME_MAX) {
        name->is_on_disk = true;
        name->exists = !fstatat(parent, last, &name->status, AT_SYMLINK_NOFOLLOW);
        strcat(name->path, last);
        if (name->exists && S_ISDIR(name->status.st_mode)) strcat(name->path, "/");
    }
    close(parent);
}

// Sends a path and further bytes to the disk, and holds the thread until the result arrives.
static Outcome request(Thread *t, Frame frame, const char *path, const void *bytes, size_t length) {
    size_t header = strlen(path) + 1;
    char *data = resize(NULL, header + length);
    memcpy(data, path, header);
    if (length) memcpy(data + header, bytes, length);
    frame.id = t->id;
    frame.length = header + length;
    hash_bytes(data, frame.length);
    send_frame(frame, data);
    free(data);
    t->state = HELD;
    return YIELDS;
}

static Outcome change(Thread *t, Frame frame, const char *path, const void *bytes, size_t length) {
    changing = t->id;
    must_perform = frame.type == WRITE || frame.type == TRUNCATE;
    return request(t, frame, path, bytes, length);
}

// Parks a thread until the current change is done. A signal does not interrupt it.
static Outcome await_other_change(Thread *t) {
    t->deadline = FOREVER;
    park(t);
    t->was_parked = false;
    t->awaits_disk = true;
    return YIELDS;
}

static void touch(Thread *t, int file) {
    struct stat status;
    int copy = borrow(t, file);
    if (!fstat(copy, &status)) inode_of(&status)->modified = now + wall_offset;
    close(copy);
}

static long perform_change(Thread *t) {
    // The memory for a reserved range is not needed yet.
    if (t->number == SYS_fallocate) return perform(t, SYS_ftruncate, (uint64_t[6]){t->arg[0], t->arg[2] + t->arg[3]});
    long result = perform(t, t->number, t->arg);
    if (result >= 0 && (t->number == SYS_open || t->number == SYS_openat || t->number == SYS_creat)) touch(t, result);
    return result;
}

void finish_disk_call(Frame frame) {
    bool is_change = frame.id == changing;
    Thread *t = find_thread(frame.id);
    if (t) {
        respond(t, frame.first ? -frame.first : is_change && must_perform ? perform_change(t) : 0);
        t->state = READY;
    }
    if (!is_change) return;
    changing = 0;
    for (Thread *each = threads; each; each = each->next) {
        if (each->awaits_disk) wake(each);
    }
}

// Returns the bytes that a call writes; NULL if they cannot be read.
static char *gather(Thread *t, size_t *length) {
    bool is_vector = t->number == SYS_writev || t->number == SYS_pwritev;
    char *bytes = resize(NULL, 0);
    *length = 0;
    for (size_t i = 0; i < (is_vector ? t->arg[2] : 1); i++) {
        struct iovec part = {(void *)t->arg[1], t->arg[2]};
        bool is_valid = (!is_vector || peek(t, t->arg[1] + i * sizeof part, &part, sizeof part)) && part.iov_len <= MAX_WRITE_BYTES - *length;
        if (is_valid) bytes = resize(bytes, *length + part.iov_len);
        if (!is_valid || !peek(t, (uint64_t)part.iov_base, bytes + *length, part.iov_len)) {
            free(bytes);
            return NULL;
        }
        *length += part.iov_len;
    }
    return bytes;
}

static bool is_writable(int copy) { return (fcntl(copy, F_GETFL) & O_ACCMODE) != O_RDONLY; }

Outcome write_file(Thread *t, int copy, struct stat *status) {
    bool is_positioned = t->number == SYS_pwrite64 || t->number == SYS_pwritev;
    if (!is_writable(copy) || (!is_positioned && t->number != SYS_write && t->number != SYS_writev)) return RUNS;
    inode_of(status)->modified = now + wall_offset;
    char path[PATH_MAX];
    if (!find_on_disk(copy, status, path)) return RUNS;
    if (changing) return await_other_change(t);
    int flags = fcntl(copy, F_GETFL);
    off_t offset = flags & O_APPEND ? status->st_size : is_positioned ? (off_t)t->arg[3] : lseek(copy, 0, SEEK_CUR);
    size_t length;
    char *bytes = gather(t, &length);
    Outcome outcome = !bytes ? respond(t, -EFAULT)
        : offset < 0 || !length ? RUNS
        : change(t, (Frame){.type = WRITE, .first = offset, .second = (flags & O_DSYNC) != 0}, path, bytes, length);
    free(bytes);
    return outcome;
}

// Returns the file descriptor that a path such as /dev/stdout stands for, or -1.
static int descriptor_in(const char *path) {
    static const char *const standard[] = {"/dev/stdin", "/dev/stdout", "/dev/stderr"};
    int file, length = 0;
    for (file = 0; file < 3; file++) {
        if (!strcmp(path, standard[file])) return file;
    }
    bool has_number = sscanf(path, "/dev/fd/%d%n", &file, &length) > 0 || sscanf(path, "/proc/self/fd/%d%n", &file, &length) > 0;
    return has_number && !path[length] ? file : -1;
}

// Opens a file without a name that has a given content.
static Outcome open_content(Thread *t, int flags, const void *content, size_t length) {
    int file = MUST(open(".." TEMPORARY_COPY, O_WRONLY | O_CREAT | O_EXCL, 0444));
    MUST(write(file, content, length));
    close(file);
    strcpy(scratch->paths[1], TEMPORARY_COPY);
    long result = perform(t, SYS_openat, (uint64_t[6]){AT_FDCWD, address_in_program(scratch->paths[1]), flags});
    unlink(".." TEMPORARY_COPY);
    return respond(t, result);
}

Outcome open_file(Thread *t) {
    bool is_relative = t->number == SYS_openat;
    int flags = t->number == SYS_creat ? O_CREAT | O_TRUNC : t->arg[is_relative + 1];
    char path[PATH_MAX];
    if (!peek_path(t, t->arg[is_relative], path)) return RUNS;
    int file = descriptor_in(path);
    if (file >= 0) return respond(t, perform(t, SYS_fcntl, (uint64_t[6]){file, flags & O_CLOEXEC ? F_DUPFD_CLOEXEC : F_DUPFD}));
    size_t length;
    void *content = flags & (O_ACCMODE | O_CREAT | O_TRUNC) ? NULL : read_bytecode(t, is_relative ? (int)t->arg[0] : AT_FDCWD, path, &length);
    if (content) {
        open_content(t, flags, content, length);
        free(content);
        return RUNS;
    }
    if (!(flags & (O_CREAT | O_TRUNC))) return RUNS;
    Name name;
    resolve(t, is_relative ? (int)t->arg[0] : AT_FDCWD, t->arg[is_relative], &name);
    if (!name.is_on_disk) return RUNS;
    if (changing) return await_other_change(t);
    if (!name.exists) return flags & O_CREAT ? change(t, (Frame){.type = WRITE}, name.path, NULL, 0) : RUNS;
    bool is_rejected = (flags & O_CREAT) && (flags & O_EXCL);
    bool truncates = (flags & O_TRUNC) && S_ISREG(name.status.st_mode) && name.status.st_size;
    return truncates && !is_rejected ? change(t, (Frame){.type = TRUNCATE}, name.path, NULL, 0) : RUNS;
}

static Outcome set_length(Thread *t, const char *path, off_t current, off_t wanted) {
    if (changing) return await_other_change(t);
    if (wanted < 0 || wanted == current) return RUNS;
    if (wanted < current) return change(t, (Frame){.type = TRUNCATE, .first = wanted}, path, NULL, 0);
    return change(t, (Frame){.type = WRITE, .first = wanted - 1}, path, "", 1);
}

// Handles truncate, ftruncate and fallocate.
Outcome resize_file(Thread *t) {
    Name name;
    if (t->number == SYS_truncate) {
        resolve(t, AT_FDCWD, t->arg[0], &name);
        name.is_on_disk = name.is_on_disk && name.exists;
    } else {
        int copy = borrow(t, t->arg[0]);
        name.is_on_disk = find_on_disk(copy, &name.status, name.path) && is_writable(copy);
        close(copy);
    }
    if (!name.is_on_disk || !S_ISREG(name.status.st_mode)) return RUNS;
    if (t->number != SYS_fallocate) return set_length(t, name.path, name.status.st_size, t->arg[1]);
    if (t->arg[1] & ~FALLOC_FL_KEEP_SIZE) return refuse(t, "fallocate that changes a file's content", EOPNOTSUPP);
    off_t end = t->arg[2] + t->arg[3];
    return t->arg[1] || end <= name.status.st_size ? respond(t, 0) : set_length(t, name.path, name.status.st_size, end);
}

Outcome make_directory(Thread *t) {
    bool is_relative = t->number == SYS_mkdirat;
    Name name;
    resolve(t, is_relative ? (int)t->arg[0] : AT_FDCWD, t->arg[is_relative], &name);
    if (!name.is_on_disk || name.exists) return RUNS;
    return changing ? await_other_change(t) : change(t, (Frame){.type = WRITE}, strcat(name.path, "/"), NULL, 0);
}

// Handles the calls that rename or delete. The kernel goes first, because only it knows whether they are valid.
Outcome change_name(Thread *t) {
    bool is_relative = t->number == SYS_unlinkat || t->number == SYS_renameat || t->number == SYS_renameat2;
    bool is_rename = t->number == SYS_rename || t->number == SYS_renameat || t->number == SYS_renameat2;
    if (t->number == SYS_renameat2 && (unsigned)t->arg[4] > 1) return refuse(t, "a rename that exchanges files", EINVAL);
    Name from, to = {0};
    resolve(t, is_relative ? (int)t->arg[0] : AT_FDCWD, t->arg[is_relative], &from);
    if (is_rename) resolve(t, is_relative ? (int)t->arg[2] : AT_FDCWD, t->arg[is_relative ? 3 : 1], &to);
    if (to.is_on_disk && !from.is_on_disk) return respond(t, -EXDEV);
    // Unix sockets are not stored.
    if (!from.is_on_disk || !from.exists || S_ISSOCK(from.status.st_mode)) return RUNS;
    if (changing) return await_other_change(t);
    if (is_rename && !to.is_on_disk) return respond(t, -EXDEV);
    long result = perform(t, t->number, t->arg);
    if (result) return respond(t, result);
    if (!is_rename) return change(t, (Frame){.type = DELETE}, from.path, NULL, 0);
    if (!to.exists && S_ISDIR(from.status.st_mode)) strcat(to.path, "/");
    return change(t, (Frame){.type = RENAME}, from.path, to.path, strlen(to.path));
}

Outcome make_link(Thread *t) {
    int last = t->number == SYS_linkat ? 3 : t->number == SYS_symlinkat ? 2 : 1;
    Name name;
    resolve(t, last > 1 ? (int)t->arg[last - 1] : AT_FDCWD, t->arg[last], &name);
    return name.is_on_disk ? refuse(t, "a hard or symbolic link in " DATA, EPERM) : RUNS;
}

Outcome map_shared(Thread *t) {
    if ((t->arg[3] & MAP_ANONYMOUS) || !(t->arg[2] & PROT_WRITE)) return RUNS;
    struct stat status;
    char path[PATH_MAX];
    int copy = borrow(t, t->arg[4]);
    bool is_stored = find_on_disk(copy, &status, path);
    close(copy);
    return is_stored ? refuse(t, "writing to a file in " DATA " through mmap", ENODEV) : RUNS;
}

Outcome sync_file(Thread *t) {
    // An empty path stands for all files.
    char path[PATH_MAX] = "";
    if (t->number == SYS_fsync || t->number == SYS_fdatasync) {
        struct stat status;
        int copy = borrow(t, t->arg[0]);
        bool is_stored = find_on_disk(copy, &status, path);
        close(copy);
        if (!is_stored) return RUNS;
    }
    return request(t, (Frame){.type = SYNC}, path, NULL, 0);
}
