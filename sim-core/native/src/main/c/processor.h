// What differs between x86-64 and arm64.
#pragma once
#include <stdbool.h>
#include <stdint.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <sys/user.h>

typedef struct {
    struct user_regs_struct all;
#ifdef __aarch64__
    int call;
#endif
} Registers;

// NUMBER is the register that the system call instruction reads. CALL is the call that the kernel is about to execute, or -1 for none.
#ifdef __aarch64__
#define MACHINE "aarch64"
#define SECCOMP_MACHINE AUDIT_ARCH_AARCH64
#define SYSCALL_INSTRUCTION 0xd4000001
#define SYSCALL_INSTRUCTION_BYTES 4
#define PC all.pc
#define SP all.sp
#define RESULT all.regs[0]
#define NUMBER all.regs[8]
#define CALL call
#define CLONE_CHILD_ID_ARGUMENT 4

// arm64 lacks these older calls. They get numbers that no call has, so that both processors can share all lists of calls.
enum {
    SYS_access = 10000, SYS_alarm, SYS_arch_prctl, SYS_chmod, SYS_chown, SYS_creat, SYS_dup2, SYS_epoll_create, SYS_epoll_wait, SYS_eventfd,
    SYS_fork, SYS_getpgrp, SYS_lchown, SYS_link, SYS_lstat, SYS_mkdir, SYS_open, SYS_pause, SYS_pipe, SYS_poll, SYS_readlink, SYS_rename,
    SYS_rmdir, SYS_select, SYS_signalfd, SYS_stat, SYS_symlink, SYS_time, SYS_unlink, SYS_utime, SYS_utimes, SYS_vfork
};
#else
#define MACHINE "x86_64"
#define SECCOMP_MACHINE AUDIT_ARCH_X86_64
#define SYSCALL_INSTRUCTION 0x050f
#define SYSCALL_INSTRUCTION_BYTES 2
#define PC all.rip
#define SP all.rsp
#define RESULT all.rax
#define NUMBER all.rax
#define CALL all.orig_rax
#define CLONE_CHILD_ID_ARGUMENT 3
#endif

// Returns false if the thread is not stopped.
bool read_registers(pid_t thread, Registers *registers);
void write_registers(pid_t thread, const Registers *registers);
// Gets the arguments of the call that a thread is making, and returns its number.
long get_call(const Registers *registers, uint64_t arg[6]);
void set_arguments(Registers *registers, const uint64_t arg[6]);
// Executes an instruction that reads the processor's cycle counter. Returns false for any other instruction.
bool execute_counter_instruction(Registers *registers, uint32_t instruction);
