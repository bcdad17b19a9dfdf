// The registers and instructions of x86-64 and arm64.
#include "supervisor.h"

#include <elf.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

#ifdef __aarch64__

bool read_registers(pid_t thread, Registers *r) {
    r->call = -1;
    return !ptrace(PTRACE_GETREGSET, thread, NT_PRSTATUS, &(struct iovec){&r->all, sizeof r->all});
}

void write_registers(pid_t thread, const Registers *r) {
    ptrace(PTRACE_SETREGSET, thread, NT_PRSTATUS, &(struct iovec){(void *)&r->all, sizeof r->all});
    ptrace(PTRACE_SETREGSET, thread, NT_ARM_SYSTEM_CALL, &(struct iovec){(void *)&r->call, sizeof r->call});
}

long get_call(const Registers *r, uint64_t arg[6]) {
    memcpy(arg, r->all.regs, 6 * sizeof *arg);
    return (int)r->NUMBER;
}

void set_arguments(Registers *r, const uint64_t arg[6]) { memcpy(r->all.regs, arg, 6 * sizeof *arg); }

bool execute_counter_instruction(Registers *r, uint32_t instruction) {
    // These are mrs from cntfrq_el0, cntvct_el0 and cntvctss_el0. Register 31 discards the value.
    uint32_t target = instruction & 31, source = instruction - target;
    bool is_frequency = source == 0xd53be000;
    if (!is_frequency && source != 0xd53be040 && source != 0xd53be0c0) return false;
    if (target < 31) r->all.regs[target] = is_frequency ? SECOND : read_clock();
    r->PC += sizeof instruction;
    return true;
}

#else

bool read_registers(pid_t thread, Registers *r) { return !ptrace(PTRACE_GETREGS, thread, 0, &r->all); }

void write_registers(pid_t thread, const Registers *r) { ptrace(PTRACE_SETREGS, thread, 0, &r->all); }

long get_call(const Registers *r, uint64_t arg[6]) {
    memcpy(arg, (uint64_t[]){r->all.rdi, r->all.rsi, r->all.rdx, r->all.r10, r->all.r8, r->all.r9}, 6 * sizeof *arg);
    return r->CALL;
}

void set_arguments(Registers *r, const uint64_t arg[6]) {
    r->all.rdi = arg[0];
    r->all.rsi = arg[1];
    r->all.rdx = arg[2];
    r->all.r10 = arg[3];
    r->all.r8 = arg[4];
    r->all.r9 = arg[5];
}

bool execute_counter_instruction(Registers *r, uint32_t instruction) {
    bool is_rdtsc = (instruction & 0xffff) == 0x310f, is_rdtscp = (instruction & 0xffffff) == 0xf9010f;
    if (!is_rdtsc && !is_rdtscp) return false;
    uint64_t time = read_clock();
    r->all.rax = (uint32_t)time;
    r->all.rdx = time >> 32;
    if (is_rdtscp) r->all.rcx = 0;
    r->PC += is_rdtscp ? 3 : 2;
    return true;
}

#endif
