// The metadata of files. The real inode numbers, devices, owners, times and directory order are replaced.
#include "supervisor.h"

#include <dirent.h>
#include <search.h>
#include <stddef.h>
#include <sys/statfs.h>

#define BLOCK_BYTES 4096
#define BLOCKS (1L << 28)
#define EXT4_MAGIC 0xEF53

static int compare_inodes(const void *left, const void *right) {
    const Inode *a = left, *b = right;
    if (a->device != b->device) return a->device < b->device ? -1 : 1;
    return a->real_number < b->real_number ? -1 : a->real_number > b->real_number;
}

// Inodes are numbered in the order in which the program first uses them.
Inode *inode_of(const struct stat *status) {
    static void *tree;
    static ino_t last_number = 1;
    Inode key = {.device = status->st_dev, .real_number = status->st_ino, .modified = LONG_AGO};
    Inode **found = tfind(&key, &tree, compare_inodes);
    if (found) return *found;
    Inode *added = resize(NULL, sizeof *added);
    *added = key;
    added->number = ++last_number;
    tsearch(added, &tree, compare_inodes);
    return added;
}

Outcome file_status(Thread *t) {
    uint64_t address = t->arg[t->number == SYS_newfstatat ? 2 : 1];
    long result = perform(t, t->number, t->arg);
    struct stat status;
    if (result || !peek(t, address, &status, sizeof status)) return respond(t, result);
    const Inode *inode = inode_of(&status);
    status.st_dev = 1;
    status.st_ino = inode->number;
    status.st_nlink = status.st_nlink > 0;
    status.st_uid = status.st_gid = USER;
    if (S_ISDIR(status.st_mode)) status.st_size = BLOCK_BYTES;
    status.st_blksize = BLOCK_BYTES;
    status.st_blocks = (status.st_size + 511) / 512;
    status.st_atim = status.st_ctim = status.st_mtim = (struct timespec){inode->modified / SECOND, inode->modified % SECOND};
    poke(t, address, &status, sizeof status);
    return respond(t, 0);
}

Outcome file_system_status(Thread *t) {
    long result = perform(t, t->number, t->arg);
    struct statfs status = {.f_type = EXT4_MAGIC, .f_bsize = BLOCK_BYTES, .f_frsize = BLOCK_BYTES, .f_namelen = NAME_MAX,
                            .f_blocks = BLOCKS, .f_bfree = BLOCKS, .f_bavail = BLOCKS, .f_files = BLOCKS, .f_ffree = BLOCKS};
    if (!result) poke(t, t->arg[1], &status, sizeof status);
    return respond(t, result);
}

// As on ext4, entries are ordered by a hash of their names. So a position stays valid while entries are deleted.
static off_t position_of(const char *name) {
    uint32_t hash = 2166136261;
    while (*name) hash = (hash ^ (unsigned char)*name++) * 16777619;
    return hash >> 2;
}

static int compare_entries(const void *left, const void *right) {
    const struct dirent *a = left, *b = right;
    return a->d_off != b->d_off ? (a->d_off < b->d_off ? -1 : 1) : strcmp(a->d_name, b->d_name);
}

// Returns the number of entries from a position on. Each has the position after it.
static size_t read_entries(DIR *directory, off_t position, struct dirent **entries) {
    size_t count = 0;
    char parent[PATH_MAX], path[PATH_MAX];
    bool may_hide = !has_namespaces && hidden_paths && real_path_of(dirfd(directory), parent);
    for (const struct dirent *each; (each = readdir(directory));) {
        if (position_of(each->d_name) < position) continue;
        if (may_hide && join(path, parent, "/", each->d_name) && is_hidden(path)) continue;
        if (count % 64 == 0) *entries = resize(*entries, (count + 64) * sizeof **entries);
        struct dirent *entry = &(*entries)[count++];
        *entry = (struct dirent){.d_off = position_of(each->d_name) + 1};
        strcpy(entry->d_name, each->d_name);
    }
    if (count) qsort(*entries, count, sizeof **entries, compare_entries);
    return count;
}

Outcome list_directory(Thread *t) {
    int copy = borrow(t, t->arg[0]);
    DIR *directory = copy < 0 ? NULL : fdopendir(openat(copy, ".", O_RDONLY | O_DIRECTORY));
    if (!directory) {
        close(copy);
        return respond(t, copy < 0 ? -EBADF : -ENOTDIR);
    }
    struct dirent *entries = NULL;
    size_t count = read_entries(directory, lseek(copy, 0, SEEK_CUR), &entries), used = 0;
    for (size_t i = 0; i < count; i++) {
        struct dirent *entry = &entries[i];
        entry->d_reclen = (offsetof(struct dirent, d_name) + strlen(entry->d_name) + 8) / 8 * 8;
        if (used + entry->d_reclen > (unsigned)t->arg[2]) break;
        struct stat status;
        if (fstatat(copy, entry->d_name, &status, AT_SYMLINK_NOFOLLOW)) continue;
        entry->d_ino = inode_of(&status)->number;
        entry->d_type = IFTODT(status.st_mode);
        poke(t, t->arg[1] + used, entry, entry->d_reclen);
        used += entry->d_reclen;
        lseek(copy, entry->d_off, SEEK_SET);
    }
    free(entries);
    closedir(directory);
    close(copy);
    return respond(t, count && !used ? -EINVAL : (long)used);
}
