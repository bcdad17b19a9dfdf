// Decides what each system call on files does.
#include "supervisor.h"

Outcome dispatch_file_call(Thread *t) {
    switch (t->number) {
    case SYS_stat: case SYS_lstat: case SYS_fstat: case SYS_newfstatat: return file_status(t);
    case SYS_statfs: case SYS_fstatfs: return file_system_status(t);
    case SYS_getdents64: return list_directory(t);
    case SYS_open: case SYS_openat: case SYS_creat: return open_file(t);
    case SYS_truncate: case SYS_ftruncate: case SYS_fallocate: return resize_file(t);
    case SYS_mkdir: case SYS_mkdirat: return make_directory(t);
    case SYS_rename: case SYS_renameat: case SYS_renameat2: return rename_file(t);
    case SYS_unlink: case SYS_unlinkat: case SYS_rmdir: return delete_file(t);
    case SYS_readlink: case SYS_readlinkat: return read_symbolic_link(t);
    case SYS_link: case SYS_linkat: case SYS_symlink: case SYS_symlinkat: return make_link(t);
    case SYS_fsync: case SYS_fdatasync: case SYS_sync: case SYS_syncfs: return sync_file(t);
    case SYS_mmap: return map_shared(t);
    case SYS_msync: return sync_mapping(t);
    case SYS_utime: case SYS_utimes: case SYS_utimensat: return change_times(t);
    case SYS_getxattr: case SYS_lgetxattr: case SYS_fgetxattr: case SYS_listxattr: case SYS_llistxattr: case SYS_flistxattr:
    case SYS_setxattr: case SYS_lsetxattr: case SYS_fsetxattr: return respond(t, -ENOTSUP);
    case SYS_chmod: case SYS_fchmod: case SYS_fchmodat: case CALL_FCHMODAT2: return change_mode(t);
    default: return refuse_by_name(t);
    }
}
