// The machine and the files that the program sees. supervisor.h includes this file.
#pragma once

// The limit on the open files of a process. Programs size their tables by it, so it is a number that nearly all machines allow.
#define MAX_FILES 16384

#define KERNEL_RELEASE "6.12.0"

// The unit of the kernel's statistics.
#define TICK (10 * MILLISECOND)

// Newer than the headers of the C library.
#define CALL_FCHMODAT2 452

// --- machine.c: time, randomness and the identity of the machine

#define now (scratch->clock.monotonic)
#define wall_offset (scratch->clock.offset)

// Arguments that the supervisor passes to the kernel in a thread's name.
typedef struct {
    Clock clock;
    int64_t zero_timeout[2];
    char paths[2][PATH_MAX];
    uint64_t letter[32];
} Scratch;

extern Scratch *scratch;
uint64_t address_in_program(const void *member);
// The shared memory segment with the vDSO and the scratch space.
extern int clock_segment;
void create_clock(void);
extern uint64_t random_state;
uint64_t next_random(void);
int64_t read_clock(void);
long poke_random(Thread *t, uint64_t address, size_t bytes);
Outcome describe_machine(Thread *t);
Outcome resource_limit(Thread *t);
Outcome set_alarm(Thread *t);

// --- interfaces.c

Outcome open_netlink(Thread *t);
Outcome query_interfaces(Thread *t);
bool is_netlink(int copy);
Outcome use_netlink(Thread *t, int copy);

// --- file_calls.c: what each call on files does. It rejects any other call.

Outcome dispatch_file_call(Thread *t);

// --- inodes.c: the metadata of files

// 1 January 2025: the time of files that the program has not written.
#define LONG_AGO (1735689600 * SECOND)

// As with the mount option noatime, reading a file does not change its times.
typedef struct {
    int64_t accessed, modified, changed;
} Times;

typedef struct {
    dev_t device;
    ino_t real_number, number;
    Times times;
} Inode;

Inode *inode_of(const struct stat *status);
Outcome file_status(Thread *t);
Outcome file_system_status(Thread *t);
void finish_file_system_status(Frame frame);
Outcome list_directory(Thread *t);

// --- disk.c: the content of files

typedef struct {
    // Whether it has a name in DATA.
    bool is_on_disk;
    bool exists;
    struct stat status;
    // Only for a file on the disk. The path of a directory ends with a slash.
    char path[PATH_MAX];
} File;

// A write that the disk has received. The file in memory gets it when the disk has accepted it.
typedef struct {
    int file;
    ino_t inode;
    off_t offset, length;
    char *bytes;
    bool moves_position, only_extends;
} PendingWrite;

// The thread whose change is on its way to the disk. Other changes wait, so that both copies of a file change in the same order.
extern pid_t changing;
extern PendingWrite pending_write;

void put_file(Frame frame, const char *data);
// Describes one of the supervisor's file descriptors, and returns whether the file is on the disk.
bool examine(int descriptor, File *file);
// Sends a path and further bytes. There is no response to a frame without an ID.
void send_to_disk(Frame frame, const char *path, const void *bytes, size_t length);
// Also holds the thread until the response arrives.
Outcome ask_disk(Thread *t, Frame frame, const char *path, const void *bytes, size_t length);
// Also makes other changes wait. The call returns the result if the disk accepts the change.
Outcome store_change(Thread *t, long result, Frame frame, const char *path, const void *bytes, size_t length);
// Ends a call in which the kernel has truncated a file. The file's status is from before the call.
Outcome store_truncation(Thread *t, long result, const File *file, off_t length);
// Parks a thread until the current change is done. A signal does not interrupt it.
Outcome await_other_change(Thread *t);
void finish_disk_call(Frame frame);
Outcome write_file(Thread *t, int copy, struct stat *status);
Outcome resize_file(Thread *t);
Outcome sync_file(Thread *t);
// An empty path stands for all files.
Outcome sync_path(Thread *t, const char *path);

// --- names.c: the entries of directories

Outcome open_file(Thread *t);
// Opens a file without a name that has a given content, and frees the content.
Outcome open_content(Thread *t, int flags, void *content, size_t length);
Outcome make_directory(Thread *t);
Outcome make_link(Thread *t);
Outcome delete_file(Thread *t);
Outcome rename_file(Thread *t);

// --- attributes.c: modes and times

void put_attributes(const char *data);
// Each of these sets the times that Linux sets for such an event, and stores the file's attributes.
void mark_changed(const File *file);
void mark_modified(const File *file);
void mark_created(const File *file);
bool is_foreign_file(Thread *t, int directory, const char *path);
Outcome change_mode(Thread *t);
Outcome change_owner(Thread *t);
Outcome change_times(Thread *t);

// --- mappings.c: writes through mmap

Outcome map_shared(Thread *t);
Outcome sync_mapping(Thread *t);
void store_mapped_files(void);
// Records a change that the disk has received from a system call.
void note_stored_length(ino_t inode, off_t length);
void note_stored_write(const PendingWrite *write);

// --- kernel_files.c: /proc and /sys

// A line of /proc/PROCESS/maps.
typedef struct {
    unsigned long start, end, offset, inode;
    char access[5], path[PATH_MAX];
} Region;

// Creates the files below the working directory.
void create_kernel_files(void);
Outcome open_kernel_file(Thread *t, char path[PATH_MAX], int flags);
Outcome execute_file(Thread *t);
Outcome read_symbolic_link(Thread *t);
// Returns the process that a path refers to. It replaces /proc/ID by /proc/self, and makes a link at that path valid for this process.
const Thread *select_process(const Thread *t, char path[PATH_MAX]);
// On a machine that forbids symbolic links, returns the target of a link in /proc/self. Otherwise returns NULL.
char *remembered_target(const char *path);
// Returns the file descriptor that a path such as /dev/stdout stands for, or -1.
int descriptor_in(const char *path);
FILE *open_real_process_file(const Thread *process, const char *name);
bool read_region(FILE *maps, Region *region);

// --- bytecode.c

// Returns the allocated content that the program reads from a shared compiled Python module; NULL for any other file.
void *read_bytecode(const Thread *t, int directory, const char *path, size_t *length);

// --- paths.c: visible and real paths. With namespaces, they are the same.

// The real paths that the program may read, and the exceptions inside them. Each list is null, or ends with a null pointer.
extern char **shared_paths, **hidden_paths;
bool is_shared(const char *path);
bool is_hidden(const char *path);
// Returns whether a path is a directory or is inside it.
bool is_below(const char *path, const char *directory);
// Concatenates three strings, which may overlap the result. If they are too long, it returns false, and the result names no file.
bool join(char path[PATH_MAX], const char *first, const char *second, const char *third);
// Gets the path of one of the supervisor's file descriptors.
bool real_path_of(int file, char path[PATH_MAX]);
// Gets the path of one of a thread's file descriptors, or of its working directory for AT_FDCWD.
bool visible_path_of(const Thread *t, int file, char path[PATH_MAX]);
// Like open_as with O_PATH. It also reports a path that does not exist, which may explain a failure.
int look_up(const Thread *t, int directory, const char *path, int flags);
// Opens the file that a thread means by a path.
int open_as(const Thread *t, int directory, const char *path, int flags);
// Opens one of a thread's file descriptors, or its working directory for AT_FDCWD, with O_PATH.
int open_descriptor(const Thread *t, int file);
// Opens the path at an address with O_PATH. The flags are AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH.
int open_argument(Thread *t, int directory, uint64_t address, int flags);
// Returns an address at which the next call of a thread finds a path.
uint64_t pass_path(const char *path);
// Returns whether the path has changed.
bool to_real_path(char path[PATH_MAX]);
// Returns false for a path outside the tree.
bool to_visible_path(char path[PATH_MAX]);
// Replaces the paths among the arguments of a call, and returns whether the call has any.
bool redirect_paths(Thread *t, long number, uint64_t arg[6]);

// --- sandbox.c: the namespaces of the node

// The real /proc, which the program does not see.
extern int real_proc;
extern dev_t disk_device;
extern bool has_namespaces;
extern char host_name[64];
void make_parents(const char *path, mode_t mode);
void enter_sandbox(void);
pid_t launch(char **arguments, char **environment, const int console[3]);
// Ends the supervisor if it is about to run out of file descriptors, which would make the run depend on this machine.
void require_spare_files(void);

// --- tree.c and identities.c: the replacement for namespaces. With namespaces, the conversions change nothing.

// The real directory with the node's own files. It is empty with namespaces.
extern char tree_root[32];
void create_tree(void);
void remove_tree(void);
// Deletes a file, or a directory with its content.
void remove_entry(int parent, const char *name);
void confine_to_tree(void);
Outcome use_unix_socket(Thread *t);
Outcome working_directory(Thread *t);

void add_process_id(pid_t real);
pid_t visible_id(pid_t real);
pid_t actual_id(pid_t visible);
void remove_segments(void);
Outcome dispatch_without_namespaces(Thread *t);
