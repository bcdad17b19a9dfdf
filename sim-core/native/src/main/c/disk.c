// The content of files. The program reads its files from memory, and each change in DATA also goes to the simulated disk, which decides how long it
// takes, whether it fails, and what a crash keeps.
#include "supervisor.h"

#include <sys/uio.h>

// One write is limited to this size.
#define MAX_WRITE_BYTES (256 << 20)

// The limit of the simulated disk.
#define MAX_FILE_BYTES (INT32_MAX - 8)

pid_t changing;
PendingWrite pending_write;

// What the call of the changing thread returns if the disk accepts the change.
static long change_result;

static _Noreturn void fail_without_space(void) {
    fail("its files do not fit into %s", has_namespaces ? "memory: 4 GB for " DATA ", and 1 GB for the rest" : "/dev/shm; in Docker, raise --shm-size");
}

// Writes part of a file when the node boots. A path that ends with a slash is a directory.
void put_file(Frame frame, const char *data) {
    char path[PATH_MAX];
    join(path, tree_root, data, "");
    int file = open(path, O_WRONLY | O_CREAT, 0644);
    int64_t header = strlen(data) + 1;
    if (file < 0) {
        make_parents(path, 0700);
        if (data[header - 2] == '/') return;
        file = require(open(path, O_WRONLY | O_CREAT, 0644), data);
    }
    MUST(ftruncate(file, frame.second));
    if (pwrite(file, data + header, frame.length - header, frame.first) != frame.length - header) fail_without_space();
    close(file);
}

bool examine(int descriptor, File *file) {
    file->exists = !fstat(descriptor, &file->status);
    if (!file->exists) file->status = (struct stat){0};
    file->is_on_disk = file->status.st_nlink && file->status.st_dev == disk_device && real_path_of(descriptor, file->path) &&
        to_visible_path(file->path) && is_below(file->path, DATA);
    if (file->is_on_disk && S_ISDIR(file->status.st_mode)) join(file->path, file->path, "/", "");
    return file->is_on_disk;
}

void send_to_disk(Frame frame, const char *path, const void *bytes, size_t length) {
    size_t header = strlen(path) + 1;
    // For the size of a database page, malloc would map and unmap memory each time.
    static char usual[1 << 16];
    char *data = header + length <= sizeof usual ? usual : resize(NULL, header + length);
    memcpy(data, path, header);
    if (length) memcpy(data + header, bytes, length);
    frame.length = header + length;
    hash_bytes(data, frame.length);
    send_frame(frame, data);
    if (data != usual) free(data);
}

Outcome ask_disk(Thread *t, Frame frame, const char *path, const void *bytes, size_t length) {
    frame.id = t->id;
    send_to_disk(frame, path, bytes, length);
    t->state = HELD;
    return YIELDS;
}

Outcome store_change(Thread *t, long result, Frame frame, const char *path, const void *bytes, size_t length) {
    changing = t->id;
    change_result = result;
    note_change_started();
    return ask_disk(t, frame, path, bytes, length);
}

Outcome await_other_change(Thread *t) {
    t->deadline = FOREVER;
    park(t);
    t->was_parked = false;
    t->awaits_disk = true;
    return YIELDS;
}

// The supervisor writes the file itself, because the thread may have been killed, or its file descriptor closed.
static void apply_write(const PendingWrite *write) {
    off_t end = write->offset + write->length;
    bool fits = write->only_extends ? !ftruncate(write->file, end) : pwrite(write->file, write->bytes, write->length, write->offset) == write->length;
    if (!fits) fail_without_space();
    if (write->moves_position) lseek(write->file, end, SEEK_SET);
    note_stored_write(write);
}

void finish_disk_call(Frame frame) {
    bool is_change = frame.id == changing;
    Thread *t = find_thread(frame.id);
    if (t) {
        respond(t, frame.first ? -frame.first : is_change ? change_result : 0);
        t->state = READY;
    }
    if (!is_change) return;
    if (pending_write.bytes) {
        if (!frame.first) apply_write(&pending_write);
        close(pending_write.file);
        free(pending_write.bytes);
        pending_write = (PendingWrite){0};
    }
    changing = 0;
    for (Thread *each = threads; each; each = each->next) {
        if (each->awaits_disk) wake(each);
    }
}

// Sends a write to the disk, and frees its bytes in the end. The disk goes first, because it may be full.
static Outcome start_write(Thread *t, const File *file, PendingWrite write, bool syncs) {
    if (write.offset > MAX_FILE_BYTES - write.length) {
        free(write.bytes);
        return refuse(t, "a file of 2 GB or more in " DATA, EFBIG);
    }
    pending_write = write;
    pending_write.file = MUST(dup(write.file));
    pending_write.inode = file->status.st_ino;
    mark_modified(file);
    Frame frame = {.type = WRITE, .first = write.offset, .second = syncs};
    return store_change(t, write.only_extends ? 0 : write.length, frame, file->path, write.bytes, write.length);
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

static bool is_writable(int flags) { return (flags & O_ACCMODE) == O_WRONLY || (flags & O_ACCMODE) == O_RDWR; }

Outcome write_file(Thread *t, int copy, struct stat *status) {
    bool is_positioned = t->number == SYS_pwrite64 || t->number == SYS_pwritev;
    int flags = fcntl(copy, F_GETFL);
    bool is_valid = is_positioned ? (off_t)t->arg[3] >= 0 : t->number == SYS_write || t->number == SYS_writev;
    if (!is_writable(flags) || !is_valid || !t->arg[2]) return RUNS;
    if ((t->number == SYS_writev || t->number == SYS_pwritev) && t->arg[2] > IOV_MAX) return RUNS;
    File file;
    if (!examine(copy, &file)) {
        long result = perform(t, t->number, t->arg);
        if (result == -ENOSPC) fail_without_space();
        if (result > 0) mark_modified(&file);
        return respond(t, result);
    }
    if (changing) return await_other_change(t);
    off_t offset = flags & O_APPEND ? status->st_size : is_positioned ? (off_t)t->arg[3] : lseek(copy, 0, SEEK_CUR);
    size_t length;
    char *bytes = gather(t, &length);
    if (!bytes) return refuse(t, "a write of more than 256 MB or from an invalid address", EFAULT);
    PendingWrite write = {.file = copy, .offset = offset, .length = length, .bytes = bytes, .moves_position = !is_positioned};
    if (length) return start_write(t, &file, write, flags & O_DSYNC);
    free(bytes);
    return RUNS;
}

Outcome store_truncation(Thread *t, long result, const File *file, off_t length) {
    mark_modified(file);
    if (!file->is_on_disk || length >= file->status.st_size) return respond(t, result);
    note_stored_length(file->status.st_ino, length);
    return store_change(t, result, (Frame){.type = TRUNCATE, .first = length}, file->path, NULL, 0);
}

static Outcome resize_copy(Thread *t, int copy, const File *file) {
    bool allocates = t->number == SYS_fallocate;
    off_t length = allocates ? t->arg[2] + t->arg[3] : t->arg[1];
    if (!S_ISREG(file->status.st_mode) || length < 0 || (allocates && ((off_t)t->arg[2] < 0 || (off_t)t->arg[3] <= 0))) return RUNS;
    if (file->is_on_disk && is_writable(fcntl(copy, F_GETFL))) {
        if (allocates && (t->arg[1] & ~FALLOC_FL_KEEP_SIZE)) return refuse(t, "fallocate that changes a file's content", EOPNOTSUPP);
        if (allocates && (t->arg[1] || length <= file->status.st_size)) return respond(t, 0);
        if (changing) return await_other_change(t);
        if (length > file->status.st_size) {
            char *zero = memset(resize(NULL, 1), 0, 1);
            return start_write(t, file, (PendingWrite){.file = copy, .offset = length - 1, .length = 1, .bytes = zero, .only_extends = true}, false);
        }
    }
    long result = perform(t, t->number, t->arg);
    return result ? respond(t, result) : store_truncation(t, 0, file, length);
}

// Handles truncate, ftruncate and fallocate.
Outcome resize_file(Thread *t) {
    char path[PATH_MAX];
    if (t->number == SYS_truncate && peek_path(t, t->arg[0], path) && is_foreign_file(t, AT_FDCWD, path)) return respond(t, -EACCES);
    File file;
    int copy = t->number == SYS_truncate ? open_argument(t, AT_FDCWD, t->arg[0], 0) : borrow(t, t->arg[0]);
    if (examine(copy, &file) && t->number == SYS_truncate) {
        close(copy);
        copy = open_as(t, AT_FDCWD, file.path, O_WRONLY);
    }
    Outcome outcome = resize_copy(t, copy, &file);
    close(copy);
    return outcome;
}

Outcome sync_path(Thread *t, const char *path) {
    store_mapped_files();
    return ask_disk(t, (Frame){.type = SYNC}, path, NULL, 0);
}

Outcome sync_file(Thread *t) {
    if (t->number == SYS_sync) return sync_path(t, "");
    File file;
    int copy = borrow(t, t->arg[0]);
    examine(copy, &file);
    bool is_open = file.exists && !(fcntl(copy, F_GETFL) & O_PATH);
    close(copy);
    if (!is_open) return respond(t, -EBADF);
    if (t->number == SYS_syncfs) return sync_path(t, "");
    return file.is_on_disk ? sync_path(t, file.path) : RUNS;
}
