// The machine and the files that the program sees. supervisor.h includes this file.
#pragma once

#define MAX_FILES 1024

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
Outcome use_timer(Thread *t);

// --- file_calls.c: what each call on files does. It rejects any other call.

Outcome dispatch_file_call(Thread *t);

// --- inodes.c: the metadata of files

// 1 January 2025: the time of files that the program has not written.
#define LONG_AGO (1735689600 * SECOND)

typedef struct {
    dev_t device;
    ino_t real_number, number;
    int64_t modified;
    // For a socket: whether keep-alive is on, the idle time and the interval in seconds, and the number of probes.
    int32_t keep_alive[4];
} Inode;

Inode *inode_of(const struct stat *status);
Outcome file_status(Thread *t);
Outcome file_system_status(Thread *t);
Outcome list_directory(Thread *t);

// --- disk.c: changes of files

void put_file(Frame frame, const char *data);
Outcome write_file(Thread *t, int copy, struct stat *status);
Outcome open_file(Thread *t);
Outcome resize_file(Thread *t);
Outcome make_directory(Thread *t);
Outcome change_name(Thread *t);
Outcome make_link(Thread *t);
Outcome map_shared(Thread *t);
Outcome sync_file(Thread *t);
void finish_disk_call(Frame frame);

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
// Opens the file that a thread means by a path, with the supervisor's permissions.
int open_as(const Thread *t, int directory, const char *path, int flags);
bool opens_link_target(int flags);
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

// --- tree.c and identities.c: the replacement for namespaces. With namespaces, the conversions change nothing.

// The real directory with the node's own files. It is empty with namespaces.
extern char tree_root[32];
void create_tree(void);
void remove_tree(void);
void confine_to_tree(void);
Outcome change_mode(Thread *t);
Outcome use_unix_socket(Thread *t);
Outcome working_directory(Thread *t);

void add_process_id(pid_t real);
pid_t visible_id(pid_t real);
pid_t actual_id(pid_t visible);
void remove_segments(void);
Outcome dispatch_without_namespaces(Thread *t);
