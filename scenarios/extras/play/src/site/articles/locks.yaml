title: {en: "Is your lock a lock?", zh: 你的锁真的锁得住吗？}
summary:
  en: Freeze a client, delay a write and turn a clock forward, to find out what a distributed lock really guarantees.
  zh: 暂停客户端、延迟写入、拨快时钟，看看分布式锁究竟能保证什么。
sections:
  - name: pause
    before:
      en: |
        Two clients, [A](thing:c1) and [B](thing:c2), share a distributed lock. The server grants it as a one-second [lease](thing:lease), which the
        holder must keep renewing. That way, a crashed client cannot keep the lock forever.
      zh: |
        客户端 [A](thing:c1) 和 [B](thing:c2) 共用一把分布式锁。服务器以一秒[租约](thing:lease)的形式授予锁，持有者必须不断续约。
        这样，宕机的客户端就不会永远占着锁。
    figure:
      scenario: |
        name: frozen-holder
        system: {name: central-lock, servers: 1, options: {lease: 1s}}
        seed: 4
        duration: 4s
        network: {latency: 40ms..50ms}
        workload: {name: critical-section, clients: 2, think: 50ms, timeout: 10s, options: {length: 900ms}}
        faults: [{pause: {target: {nodes: [c1]}}, at: 300ms, for: ${pause}s}]
        checks: [deadlock-free]
      knobs:
        - {name: pause, label: {en: A freezes for, zh: A 暂停的时间}, min: 0.2, max: 2.6, step: 0.2, value: 0.4, unit: {en: s, zh: 秒}}
      views: [lock, timeline]
      time: {until: 3.2, at: 1.4, takes: 7}
      question:
        text: {en: "A freezes for longer than its lease while it holds the lock. What happens to B?", zh: A 在持锁期间暂停，时间超过了租约。B 会怎样？}
        answers: [{en: B waits for A, zh: B 一直等 A}, {en: B gets the lock too, zh: B 也获得了锁}]
        right: 1
        claim: twice
      says:
        - {if: {overlap: "> 0"}, bad: true, text: {en: "Two holders for ${overlap} s.", zh: "有 ${overlap} 秒存在两个持有者。"}}
        - text: {en: A and B take turns., zh: A 和 B 轮流持锁。}
      caption:
        en: The ring shows the time left on the lease. A padlock marks a client that believes it holds the lock.
        zh: 圆环表示租约的剩余时间。带挂锁的客户端认为自己持有锁。
    claims:
      short: {when: {pause: 0.2..0.6}, then: {overlap: 0, expired: 0}}
      twice: {when: {pause: 1..2.6}, then: {overlap: "> 0", expired: 1}, at: 1.25}
    after:
      en: |
        [A short freeze is harmless](claim:short), because A renews its lease in time. But
        [if A freezes for a second or more, both clients hold the lock](claim:twice). The lease expires while A is [frozen](thing:pause), so A never
        notices. The [overlap](thing:overlap) lasts until one of them finishes.

        Real processes do freeze: for garbage collection, for a slow disk, or while their virtual machine is migrated.
        The lock server cannot distinguish a frozen client from a crashed client.

        These figures are not scripted animations. Whenever you move a control, a simulator in this page runs the lock server and its clients.
        Sentences marked ✓ are tested against those runs. Click a sentence to see its run.
      zh: |
        [短暂的暂停没有危害](claim:short)，因为 A 来得及续约。可是[只要 A 暂停一秒或更久，两个客户端就会同时持有锁](claim:twice)。
        租约在 A [暂停](thing:pause)期间过期，A 毫不知情。这段[重叠](thing:overlap)要持续到其中一方结束为止。

        真实的进程确实会暂停：垃圾回收、磁盘卡顿、虚拟机迁移都会造成停顿。锁服务器无法区分暂停的客户端和宕机的客户端。

        这些图不是预先做好的动画。你每次调整控件，页面里的模拟器都会把锁服务器和客户端运行一遍。带对勾的句子都经过这些运行的检验，点击即可查看。

  - name: bank
    heading: {en: A lock around a bank transfer, zh: 用锁保护转账}
    before:
      en: |
        Suppose that the lock protects [five bank accounts](thing:accounts) with 100 in each. The holder reads the balances,
        moves money between two accounts, and writes both new balances. A transfer creates no money, so [the total](thing:sum) should stay at 500.
      zh: |
        假设这把锁保护着[五个银行账户](thing:accounts)，余额各为 100。持有者先读取余额，在两个账户之间转账，再写回两个新余额。
        转账不会凭空产生钱，所以[总额](thing:sum)应该始终是 500。
    figure:
      scenario: |
        name: frozen-transfer
        system: {name: central-lock, servers: 1, options: {lease: 1s}}
        seed: 4
        duration: 4s
        network: {latency: 40ms..50ms}
        workload: {name: critical-section, clients: 2, think: 50ms, timeout: 10s, options: {length: 600ms, guards: bank}}
        faults: [{pause: {target: {nodes: [c1]}}, at: 300ms, for: ${pause}s}]
        checks: [total-conserved]
      knobs:
        - {name: pause, label: {en: A freezes for, zh: A 暂停的时间}, min: 0.2, max: 2.2, step: 0.2, value: 0.4, unit: {en: s, zh: 秒}}
      views: [{view: lock, bank: true}]
      time: {until: 2.7, takes: 5}
      question:
        text: {en: "Each transfer is correct on its own. Can a long freeze change the total?", zh: 每笔转账单独看都是正确的。长时间的暂停能改变总额吗？}
        answers: [{en: "Yes", zh: 能}, {en: "No", zh: 不能}]
        right: 0
        claim: wrong
      says:
        - {if: {sum: 500}, text: {en: The total is still 500., zh: 总额仍然是 500。}}
        - {bad: true, text: {en: "The total is ${sum} instead of 500.", zh: "总额变成了 ${sum}，而不是 500。"}}
      caption: {en: The accounts that the latest write changed are filled in., zh: 实心的账户是最近一次写入修改的。}
    claims:
      wrong: {when: {pause: 1..2.2}, then: {stale: "> 0", broken: total-conserved}}
      amount: {when: {pause: 2}, then: {sum: 496}}
    after:
      en: |
        A reads the balances and freezes. B gets the lock and reads the same balances. When A wakes up, it carries on with a [stale write](thing:stale).
        Neither client has seen the other's transfer, so [whichever writes last overwrites half of it](claim:wrong).
        [After a two-second freeze, the total is ${sum}](claim:amount). Nothing crashed, and neither client saw an error.
      zh: |
        A 读完余额就暂停了。B 获得锁，读到了相同的余额。A 恢复后继续执行，发出一次[过期写入](thing:stale)。
        双方都没有看到对方的转账，所以[后到的写入覆盖了另一笔转账的一半](claim:wrong)。[暂停两秒时，总额变成 ${sum}](claim:amount)。没有进程崩溃，两个客户端也都没有收到错误。

  - name: lease
    heading: {en: "Why not use a longer lease?", zh: 为什么不把租约加长？}
    before:
      en: |
        A lease that outlasts the freeze would prevent this. But the lease also has to free the lock when its holder really
        [crashes](thing:down), as A does here.
      zh: |
        只要租约比暂停的时间长，就不会出错。但持有者真的[宕机](thing:down)时，还得靠租约过期来释放锁。这一次，A 真的宕机了。
    figure:
      scenario: |
        name: length-of-a-lease
        system: {name: central-lock, servers: 1, options: {lease: ${lease}s}}
        seed: 4
        duration: 6s
        network: {latency: 40ms..50ms}
        workload: {name: critical-section, clients: 2, think: 50ms, timeout: 10s, options: {length: 6s}}
        faults: [{kill: {target: {nodes: [c1]}}, at: 300ms}]
        checks: [mutual-exclusion]
      knobs:
        - {name: lease, label: {en: Lease duration, zh: 租约时长}, min: 1, max: 5, step: 0.5, unit: {en: s, zh: 秒}}
      views: [lock, timeline]
      time: {until: 5.6, at: 0.7, takes: 6}
      question:
        text: {en: "The lease lasts five seconds, and A crashes. How long does B wait?", zh: 租约长五秒，A 宕机了。B 要等多久？}
        answers: [{en: About a second, zh: 一秒左右}, {en: About five seconds, zh: 五秒左右}, {en: Forever, zh: 永远}]
        right: 1
        claim: slow
      says:
        - {if: {wait: "> 2.4"}, bad: true, text: {en: "B waits for ${wait} s.", zh: "B 等待了 ${wait} 秒。"}}
        - text: {en: "B waits for ${wait} s.", zh: "B 等待了 ${wait} 秒。"}
    claims:
      slow: {when: {lease: 5}, then: {wait: 5.1}}
    after:
      en: |
        [With a five-second lease, all work stops for ${wait} seconds](claim:slow) after the crash. And the next freeze might last six seconds.
        A longer lease makes the bug rarer and outages longer, but no duration is safe.
      zh: |
        [租约为五秒时，一次宕机会让所有工作停顿 ${wait} 秒](claim:slow)，而下一次暂停也许长达六秒。加长租约能让错误更少见，却让故障恢复更慢，而且多长都不保险。

  - name: late
    heading: {en: "Why not check the lease before writing?", zh: 为什么不在写入前检查租约？}
    before:
      en: |
        A knows when its lease ends. So let's make it careful: just before it writes, A checks its clock, and gives up if the lease has expired.
      zh: |
        A 知道自己的租约何时到期。那就让它谨慎一点：写入之前先看时钟，租约过期就放弃。
    figure:
      scenario: |
        name: careful-holder
        system: {name: central-lock, servers: 1, options: {lease: 1s, client-retry: 5s, checks-lease: true}}
        seed: 4
        duration: 4s
        network: {latency: 40ms..50ms}
        workload: {name: critical-section, clients: 2, think: 50ms, timeout: 10s, options: {length: 600ms}}
        faults: [{${fault}: {target: {nodes: [c1]}}, at: 300ms, for: 2s}]
        checks: [mutual-exclusion]
      knobs:
        - name: fault
          label: {en: For two seconds, zh: 在这两秒里}
          choices:
            - {value: pause, label: {en: A freezes, zh: A 暂停}}
            - {value: clog, label: {en: A's network is slow, zh: A 的网络阻塞}}
      views: [{view: lock, storage: true}]
      time: {until: 2.7, takes: 5}
      question:
        text: {en: "A now sends a write only while its lease is valid. Is the data safe?", zh: 现在 A 只在租约有效时才发出写请求。数据安全了吗？}
        answers: [{en: "Yes", zh: 安全了}, {en: "No", zh: 仍不安全}]
        right: 1
        claim: delayed
      says:
        - {if: {stale: "> 0"}, bad: true, text: {en: A's write arrives too late., zh: A 的写请求按时发出，却迟到了。}}
        - text: {en: A wakes up and does not write., zh: A 恢复后放弃了写入。}
      caption: {en: "The storage lists the writes that it has accepted. \"!\" marks a stale write.", zh: 存储中列出了已接受的写入，“!”表示过期写入。}
    claims:
      helps: {when: {fault: pause}, then: {stale: 0, expired: 1}}
      delayed: {when: {fault: clog}, then: {stale: "> 0", overlap: 0}}
    after:
      en: |
        [The check catches this particular freeze](claim:helps). But a write takes time to travel. If [the network delays it](thing:clog),
        [it arrives after B has taken over, even though there were never two holders](claim:delayed). A did everything right.
        No check before sending can guarantee when a message will arrive.
      zh: |
        [这项检查挡住了这一次暂停](claim:helps)。可是写请求在路上也要花时间。如果[网络延迟了它](thing:clog)，
        [它到达时锁早已转给 B，尽管从未同时出现两个持有者](claim:delayed)。A 什么都没做错：发送之前的任何检查，都无法保证消息何时到达。

  - name: fencing
    heading: {en: Fencing tokens, zh: 防护令牌}
    before:
      en: |
        Only the storage knows when a write arrives, so the storage has to do the checking. The lock server numbers its grants: 1, 2, 3. Clients attach
        this number, the [fencing token](thing:token), to every request. The storage remembers the highest token that it has seen, and rejects lower tokens.
      zh: |
        只有存储知道写请求何时到达，所以检查必须由存储来做。锁服务器给每次授权编号：1、2、3。客户端在每个请求里都带上这个编号，
        它叫[防护令牌](thing:token)（fencing token）。存储记住见过的最大令牌，并拒绝更小的令牌。
    figure:
      scenario: |
        name: fencing
        system: {name: central-lock, servers: 1, options: {lease: 1s, fencing: ${checked}}}
        seed: 4
        duration: 4s
        network: {latency: 40ms..50ms}
        workload: {name: critical-section, clients: 2, think: 50ms, timeout: 10s, options: {length: 600ms, guards: bank}}
        faults: [{pause: {target: {nodes: [c1]}}, at: 300ms, for: 1700ms}]
        checks: [total-conserved]
      knobs:
        - name: tokens
          label: {en: The bank, zh: 银行}
          choices:
            - {value: ignored, label: {en: ignores tokens, zh: 不检查令牌}, with: {checked: "false"}}
            - {value: checked, label: {en: checks tokens, zh: 检查令牌}, with: {checked: "true"}}
      views: [{view: lock, bank: true, tokens: true}]
      time: {until: 2.065, takes: 4}
      question:
        text: {en: "If the bank checks tokens, can A and B still both believe that they hold the lock?", zh: 银行检查令牌之后，A 和 B 还会同时以为自己持有锁吗？}
        answers: [{en: "Yes", zh: 还会}, {en: "No", zh: 不会}]
        right: 0
        claim: rejected
      says:
        - {if: {rejected: "> 0"}, text: {en: "Write rejected. The total is ${sum}.", zh: "过期写入被拒绝，总额是 ${sum}。"}}
        - {bad: true, text: {en: "Write accepted. The total is ${sum}.", zh: "过期写入被接受，总额是 ${sum}。"}}
      caption:
        en: The numbered coins are fencing tokens. A client keeps its padlock for as long as it believes that it holds the lock.
        zh: 带数字的圆牌是防护令牌。只要客户端还认为自己持有锁，它就带着挂锁。
    claims:
      rejected: {when: {tokens: checked}, then: {overlap: "> 0", rejected: 1, rejectedToken: 1, stale: 0}}
      conserved: {when: {tokens: checked}, then: {sum: 500, broken: ""}}
    after:
      en: |
        [There are still two holders, but the bank rejects A's write with token ${rejectedToken}](claim:rejected), because it has already seen B's higher token.
        [The total stays at ${sum}](claim:conserved). Fencing does not stop A from being wrong about the lock. It makes the mistake harmless.
      zh: |
        [仍然会出现两个持有者，但银行拒绝了 A 带着令牌 ${rejectedToken} 的写入](claim:rejected)，因为它已经见过 B 更大的令牌。
        [总额保持为 ${sum}](claim:conserved)。防护令牌不能阻止 A 误判，却能让误判不再造成损害。

  - name: server
    heading: {en: "What if the lock server crashes?", zh: 锁服务器宕机了怎么办？}
    before:
      en: |
        A single lock server is a single point of failure. You can replicate it on three servers, which elect a [leader](thing:leader).
        [The article on Raft](consensus) explains how. Here, S1 crashes after 1.5 seconds.
      zh: |
        单台锁服务器是单点故障。你可以把它复制到三台服务器上，由它们选出一个[领导者](thing:leader)，原理见[关于 Raft 的文章](consensus)。图中 S1 在 1.5 秒时宕机。
    figure:
      scenario: |
        name: lock-server-crashes
        system: ${system}
        seed: 1
        duration: 4s
        network: {latency: 10ms}
        workload: {name: critical-section, clients: 2, think: 500ms..1200ms, timeout: 10s, options: {length: 300ms}}
        faults: [${election}{kill: {target: {nodes: [n1]}}, at: 1500ms}]
        checks: [mutual-exclusion]
      knobs:
        - name: servers
          label: {en: The lock service has, zh: 锁服务使用}
          choices:
            - {value: 1, label: {en: one server, zh: 一台服务器}, with: {system: "{name: central-lock, servers: 1, options: {lease: 1s}}", election: ""}}
            - value: 3
              label: {en: three servers, zh: 三台服务器}
              with: {system: "{name: raft-lock, servers: 3, options: {lease: 1s}}", election: "{timeout: {target: {nodes: [n1]}, timer: election}, at: 10ms}, "}
      views: [lock, timeline]
      time: {until: 4, takes: 7}
      question:
        text: {en: "With three servers instead of one, acquiring a free lock takes …", zh: 用三台服务器代替一台，获取空闲的锁会……}
        answers: [{en: Less time, zh: 更快}, {en: The same time, zh: 一样快}, {en: More time, zh: 更慢}]
        right: 2
        claim: three
      says:
        - {if: {lastLock: "< 1.6"}, bad: true, text: {en: "${fastestLock} ms per lock, until S1 crashes.", zh: "加锁耗时 ${fastestLock} 毫秒，S1 宕机后不可用。"}}
        - text: {en: "${fastestLock} ms per lock, even without S1.", zh: "加锁耗时 ${fastestLock} 毫秒，S1 宕机后仍可用。"}
      caption: {en: Each message takes 10 ms., zh: 每条消息耗时 10 毫秒。}
    claims:
      one: {when: {servers: 1}, then: {fastestLock: 20, lastLock: "< 1.6"}}
      three: {when: {servers: 3}, then: {fastestLock: 41, lastLock: "> 2.5"}}
    after:
      en: |
        [One server grants the lock in ${fastestLock} ms, but grants nothing after it crashes](claim:one).
        [Three servers survive the crash, but need ${fastestLock} ms](claim:three), because the leader must replicate each grant first.
        You pay for that extra round trip on every lock, even when nothing fails.
      zh: |
        [单台服务器 ${fastestLock} 毫秒就能授予锁，但宕机后服务就中断了](claim:one)。
        [三台服务器能容忍这次宕机，但需要 ${fastestLock} 毫秒](claim:three)，因为领导者必须先复制每一次授权。即使没有故障，每次加锁也要多付一次往返。

  - name: redlock
    heading: {en: Redlock and the clock, zh: Redlock 与时钟}
    before:
      en: |
        *Redlock* needs no leader. A client asks five independent servers for a lease, and holds the lock if a majority of three agree.
        In this run, the network is partitioned: [A](thing:c1) reaches S1 to S3, and [B](thing:c2) reaches S3 to S5.
        Each server expires its lease after four seconds, measured on its own clock.
      zh: |
        Redlock 算法不需要领导者。客户端向五台互相独立的服务器申请租约，得到多数派（三台）同意就算持有锁。
        图中发生了网络分区：[A](thing:c1) 只能连接 S1 到 S3，[B](thing:c2) 只能连接 S3 到 S5。每台服务器都按自己的时钟，在四秒后让租约过期。
    figure:
      scenario: |
        name: redlock-clock
        system: {name: redlock, servers: 5, options: {ttl: 4s, expiry-clock: ${expiry}, checks-lease: true}}
        seed: 3
        duration: 3s
        network: {latency: 10ms..20ms}
        workload: {name: critical-section, clients: 2, think: 100ms, timeout: 10s, options: {length: 2500ms}}
        faults:
          - {partition: {shape: groups, groups: [[c1, n1, n2, n3, n6], [c2, n3, n4, n5, n6]]}, at: 0s}
          - {clock-jump: {target: {nodes: [n3]}, by: ${by}}, at: 1s}
        checks: [deadlock-free]
      knobs:
        - name: jump
          label: {en: S3's clock jumps ahead by, zh: S3 的时钟向前跳变}
          choices:
            - {value: small, label: {en: 1 s, zh: 1 秒}, with: {by: 1s, expiry: wall}}
            - {value: large, label: {en: 4 s, zh: 4 秒}, with: {by: 4s, expiry: wall}}
            - {value: monotonic, label: {en: "4 s, monotonic", zh: 4 秒，用单调时钟}, with: {by: 4s, expiry: monotonic}}
      views: [redlock]
      time: {until: 2.2, takes: 7}
      question:
        text: {en: "How many of the five clocks must be wrong to get two holders?", zh: 五个时钟里要错几个，才会出现两个持有者？}
        answers: [{en: One, zh: 一个}, {en: Three, zh: 三个}, {en: All five, zh: 五个}]
        right: 0
        claim: jump
      says:
        - {if: {overlap: "> 0"}, bad: true, text: {en: "Two holders for ${overlap} s.", zh: "有 ${overlap} 秒存在两个持有者。"}}
        - text: {en: One holder at a time., zh: 任何时刻都只有一个持有者。}
      caption:
        en: The wedge on a clock is the time left on that server's lease, in the client's colour. The purple arc is the jump.
        zh: 表盘上的扇形是该服务器上租约的剩余时间，颜色对应客户端。紫色弧线是时钟的跳变。
    claims:
      jump: {when: {jump: large}, then: {overlap: "> 0"}}
      monotonic: {when: {jump: monotonic}, then: {overlap: 0}}
    after:
      en: |
        A wall clock can [jump](thing:clock-jump), for example when NTP corrects it.
        [If S3's clock jumps far enough, S3 expires A's lease early and grants a new lease to B](claim:jump). Now each client has counted three of five.
        [A monotonic clock never jumps, so it avoids this problem](claim:monotonic). It does not help with a frozen client, though, so you still need fencing.
      zh: |
        墙上时钟（wall clock）可能[跳变](thing:clock-jump)，比如 NTP 校时的时候。
        [如果 S3 的时钟跳得够远，它就会让 A 的租约提前过期，再把租约授予 B](claim:jump)。于是双方都凑齐了多数派。
        [单调时钟不会跳变，可以避免这个问题](claim:monotonic)。但它对暂停的客户端无能为力，所以你仍然需要防护令牌。

  - name: search
    heading: {en: Let the simulator find the bug, zh: 让模拟器去找错误}
    before:
      en: |
        So far, we have placed each fault by hand. In your own system, you won't know where to look. Instead, let the simulator freeze clients at random,
        and check the data in every run. All random choices in a run come from one number, the *seed*, so you can replay a
        [failure](thing:violation) exactly.
      zh: |
        到目前为止，每个故障都是我们手工安排的。在你自己的系统里，你并不知道该从哪里下手。那就让模拟器随机暂停客户端，并在每次运行中检查数据。
        一次运行的所有随机选择都来自同一个数，即“种子”，所以找到的[故障](thing:violation)可以精确重现。
    figure:
      scenario: |
        name: random-freezes
        system: {name: central-lock, servers: 1, options: {lease: 1s, fencing: ${checked}}}
        duration: 6s
        network: {latency: 10ms..20ms}
        workload: {name: critical-section, clients: 2, think: 200ms..900ms, timeout: 10s, options: {length: 300ms}}
        faults: [{pause: {target: {nodes: [c1, c2], mode: one}}, every: 1500ms..2500ms, for: 200ms..1400ms}]
        checks: [mutual-exclusion-at-resource]
      seeds: 40
      search: true
      knobs:
        - name: tokens
          label: {en: The storage, zh: 存储}
          choices:
            - {value: ignored, label: {en: ignores tokens, zh: 不检查令牌}, with: {checked: "false"}}
            - {value: checked, label: {en: checks tokens, zh: 检查令牌}, with: {checked: "true"}}
      views: [{view: lock, storage: true, tokens: true}, seeds]
      time: {until: 6, takes: 8}
      says:
        - {if: {failed: 1}, bad: true, text: {en: "Seed ${tried} loses an update. Press Play.", zh: "种子 ${tried} 丢失了一次更新，请按播放。"}}
        - {if: {tried: 0}, text: {en: Each square is one seed., zh: 每个方格代表一个种子。}}
        - {if: {left: 0}, text: {en: "All ${tried} seeds pass.", zh: "${tried} 个种子全部通过。"}}
        - text: {en: Searching …, zh: 正在寻找……}
    claims:
      found: {when: {tokens: ignored}, then: {tried: 11, broken: mutual-exclusion-at-resource}}
      none: {when: {tokens: checked}, then: {tried: 40, failed: 0}}
    after:
      en: |
        [Without fencing, seed ${tried} loses an update](claim:found). [With fencing, all ${tried} seeds pass](claim:none). This technique is called
        *deterministic simulation testing*. It is not a proof, but it takes seconds, and it tries timings that you would not think of.

        So, is your lock a lock? If it only saves two clients from doing the same work, a lease is enough. If correctness depends on it, the storage
        must check fencing tokens. To break a lock yourself, open [the workbench](play.html?lesson=expired-lease).
      zh: |
        [不检查令牌，种子 ${tried} 就丢失了更新](claim:found)。[检查令牌，${tried} 个种子全部通过](claim:none)。这种方法叫“确定性模拟测试”。
        它算不上证明，但只需几秒钟，而且会尝试你想不到的时序。

        那么，你的锁真的锁得住吗？如果它只是为了避免重复工作，租约就够了。如果正确性依赖于它，存储就必须检查防护令牌。
        想亲手弄坏一把锁，请打开[工作台](play.html?lesson=expired-lease)。

  - name: papers
    heading: {en: Further reading, zh: 延伸阅读}
    after: |
      - Martin Kleppmann, [How to do distributed locking](https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html), 2016
      - Salvatore Sanfilippo, [Is Redlock safe?](http://antirez.com/news/101), 2016
      - Cary Gray, David Cheriton, [Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency](https://doi.org/10.1145/74850.74870), 1989
