title: {en: "How do servers agree?", zh: 服务器如何达成共识？}
summary:
  en: "Raft, step by step: crash servers, split an election, partition the leader, and see which writes survive."
  zh: 一步步理解 Raft：让服务器宕机，让选票分裂，把领导者隔离，看看哪些写入能保留下来。
sections:
  - name: majority
    before:
      en: |
        Five servers each store a replica of the value x. They use the *Raft* consensus algorithm to keep the replicas consistent. Client
        [A](thing:c1) sends its writes to the [leader](thing:leader), which passes them on to the four [followers](thing:follower).
      zh: |
        五台服务器各保存 x 的一个副本，并用 Raft 共识算法保持副本一致。客户端 [A](thing:c1) 把写请求发给[领导者](thing:leader)，
        领导者再把它复制给四个[跟随者](thing:follower)。
    figure:
      scenario: |
        name: majority
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 1200ms..2s, heartbeat: 400ms, pre-vote: false, check-quorum: false, client-retry: 5s}}
        seed: 1
        duration: 2600ms
        network: {latency: 50ms..60ms}
        workload:
          name: register
          clients: 1
          think: 1h
          timeout: 5s
          operations: [{client: c1, f: write, key: 1, value: 1, at: 1s}, {client: c1, f: write, key: 1, value: 2, at: 1900ms}]
        faults: [{timeout: {target: {nodes: [n1]}, timer: election}, at: 10ms}, {kill: {target: {nodes: [${nodes}]}}, at: 1550ms}]
      knobs:
        - name: dead
          label: {en: Servers that crash, zh: 宕机的服务器台数}
          slider: true
          choices:
            - {value: 1, label: "1", with: {nodes: n5}}
            - {value: 2, label: "2", with: {nodes: "n4, n5"}}
            - {value: 3, label: "3", with: {nodes: "n3, n4, n5"}}
            - {value: 4, label: "4", with: {nodes: "n2, n3, n4, n5"}}
      views: [{view: raft, values: true}]
      time: {from: 0.95, until: 2.5, takes: 5}
      question:
        text: {en: "How many of the five servers must crash before writes stop succeeding?", zh: 五台服务器要宕机几台，写入才会无法完成？}
        answers: [1, 2, 3, 4]
        right: 2
        claim: stops
      says:
        - {if: {outcomeA: ok}, text: {en: "With ${dead} down, writes succeed.", zh: "宕机 ${dead} 台，写入照常完成。"}}
        - {bad: true, text: {en: "With ${dead} down, writes hang.", zh: "宕机 ${dead} 台，写入无法完成。"}}
      caption:
        en: >-
          Small dots are the leader's heartbeats. Each heartbeat resets a follower's timer, which is drawn as a ring. A value has a question mark until its
          server knows that a majority has stored it.
        zh: 小圆点是领导者的心跳。每次心跳都会重置跟随者的计时器，即它外面的圆环。服务器得知多数派已保存某个值之前，该值带有问号。
    claims:
      works: {when: {dead: 1..2}, then: {completed: 2, latency: "< 250"}}
      stops: {when: {dead: 3..4}, then: {completed: 1, outcomeA: info}}
    after:
      en: |
        [A does not notice one or two crashes](claim:works). But [with three servers down, its write never completes](claim:stops), even though the
        leader is up and has all the data. The leader responds only after a *majority* has stored the write: three of five servers, including itself.

        Why so strict? The two survivors cannot know whether the others are [down](thing:down) or just unreachable, and perhaps accepting writes of their own.
        Any two majorities share at least one server, so two separate groups can never both make progress.

        These figures are not scripted animations. Whenever you move a control, a simulator in this page runs a complete Raft implementation.
        Sentences marked ✓ are tested against those runs. Click a sentence to see its run.
      zh: |
        [宕机一两台，A 察觉不到](claim:works)。可是[宕机三台，写入就永远无法完成](claim:stops)，尽管领导者还在运行，数据也都在。
        领导者要等“多数派”保存了写入才会响应，也就是五台中的三台，包括它自己。

        为什么这么严格？剩下的两台无法判断其他服务器是[宕机](thing:down)了，还是仅仅连不上，而且也许正在接受别的写入。
        任意两个多数派至少有一台服务器重合，所以两组互不相通的服务器不可能同时取得进展。

        这些图不是预先做好的动画。你每次调整控件，页面里的模拟器都会运行一遍完整的 Raft 实现。带对勾的句子都经过这些运行的检验，点击即可查看。

  - name: election
    heading: {en: Electing a leader, zh: 领导者选举}
    before:
      en: |
        A new cluster has no leader. Each server runs an [election timer](thing:timer). If it expires before the server hears from a leader, the server
        becomes a [candidate](thing:candidate): it starts a new numbered *term*, votes for itself, and asks the others for their [votes](thing:vote).
        A server votes only once per term, and a candidate needs a majority to win.
      zh: |
        新集群没有领导者。每台服务器都有一个[选举计时器](thing:timer)。如果超时之前没有收到领导者的消息，它就成为[候选者](thing:candidate)：
        进入一个新的“任期”，先投自己一票，再向其他服务器请求[选票](thing:vote)。每台服务器在一个任期内只能投一票，获得多数派选票的候选者当选。
    figure:
      scenario: |
        name: election-timers
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..${longest}ms, heartbeat: 200ms, pre-vote: false}}
        duration: 2s
        network: {latency: 40ms..60ms}
        workload: {name: register, clients: 1, think: 1h}
        checks: [election-safety]
      seeds: 10
      knobs:
        - name: spread
          label: {en: Timeouts vary by up to, zh: 超时时间的随机范围}
          slider: true
          value: 600
          choices:
            - {value: 1, label: {en: 1 ms, zh: 1 毫秒}, with: {longest: 601}}
            - {value: 25, label: {en: 25 ms, zh: 25 毫秒}, with: {longest: 625}}
            - {value: 50, label: {en: 50 ms, zh: 50 毫秒}, with: {longest: 650}}
            - {value: 100, label: {en: 100 ms, zh: 100 毫秒}, with: {longest: 700}}
            - {value: 300, label: {en: 300 ms, zh: 300 毫秒}, with: {longest: 900}}
            - {value: 600, label: {en: 600 ms, zh: 600 毫秒}, with: {longest: 1200}}
      views: [{view: raft, clients: false}, dots]
      time: {until: 1.99, at: 0.71, takes: 8}
      question:
        text: {en: "Suppose that all servers have almost the same timeout. When is a leader elected?", zh: 假设所有服务器的超时时间几乎相同。领导者何时选出？}
        answers: [{en: Sooner, zh: 更早}, {en: A little later, zh: 稍晚}, {en: "Much later, if ever", zh: 迟迟选不出来}]
        right: 2
        claim: none
      says:
        - {if: {elected: 10}, text: {en: "All elect a leader within ${slowest} s.", zh: "${runs} 次运行都在 ${slowest} 秒内选出领导者。"}}
        - {bad: true, text: {en: "${elected} of ${runs} runs elect a leader in 2 s.", zh: "两秒内，${runs} 次中有 ${elected} 次选出领导者。"}}
      caption:
        en: The five dots next to a candidate count its votes. The chart below the cluster shows ten runs with different seeds.
        zh: 候选者旁边的五个圆点记录它的得票。集群下方的图表是种子不同的十次运行。
    claims:
      none: {when: {spread: 1}, then: {elected: 0}, at: 1.27}
      all: {when: {spread: 600}, then: {elected: 10, slowest: 1}}
    after:
      en: |
        [With nearly equal timeouts, no run elects a leader within two seconds](claim:none). All five servers become candidates together, and each votes for itself. This is
        a *split vote*, and it repeats term after term. Raft breaks the tie with randomness.
        [With random timeouts, all ${elected} runs elect a leader within ${slowest} s](claim:all), because one server usually
        collects its votes before the others wake up.
      zh: |
        [超时时间几乎相同时，没有一次运行能在两秒内选出领导者](claim:none)。五台服务器同时成为候选者，各自投给自己。这叫“选票分裂”，而且会一个任期接一个任期地重演。
        Raft 用随机性打破僵局。[超时时间随机时，${elected} 次运行都在 ${slowest} 秒内选出了领导者](claim:all)，因为通常有一台服务器会抢先拿够选票。

  - name: log
    heading: {en: Replicating the log, zh: 日志复制}
    before:
      en: |
        Each server keeps a [log](thing:log) of numbered entries. Servers that apply the same entries in the same order end up with the same data. A new leader
        starts its term with an empty entry, shown as a dash. When [A](thing:c1) writes 7, the leader appends an entry and sends it to the followers.
        An entry is drawn hollow until it is *committed*, which means that it can never be lost.
      zh: |
        每台服务器都有一份[日志](thing:log)，由按顺序编号的条目组成。按相同顺序应用相同的条目，得到的数据就相同。新领导者上任时先追加一个空条目，图中用短横线表示。
        [A](thing:c1) 写入 7 时，领导者追加一个条目并复制给跟随者。条目在“提交”之前画成空心，提交之后就再也不会丢失。
    figure:
      scenario: |
        name: one-write
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 3s..4s, heartbeat: 400ms, pre-vote: false, client-retry: 2s}}
        seed: 1
        duration: 2s
        network: {latency: 60ms..110ms}
        workload: {name: register, clients: 1, think: 1h, timeout: 5s, operations: [{client: c1, f: write, key: 1, value: 7, at: 1s}]}
        faults: [{timeout: {target: {nodes: [n1]}, timer: election}, at: 10ms}${cut}]
        checks: [log-matching]
      knobs:
        - name: away
          label: {en: Unreachable followers, zh: 连不上的跟随者}
          slider: true
          choices:
            - {value: 0, label: "0", with: {cut: ""}}
            - {value: 1, label: "1", with: {cut: ", {partition: {shape: groups, groups: [[n5]]}, at: 900ms}"}}
            - {value: 2, label: "2", with: {cut: ", {partition: {shape: groups, groups: [[n4, n5]]}, at: 900ms}"}}
            - {value: 3, label: "3", with: {cut: ", {partition: {shape: groups, groups: [[n3, n4, n5]]}, at: 900ms}"}}
      views: [{view: raft, logs: 3}]
      time: {from: 0.95, until: 1.95, takes: 6}
      question:
        text: {en: "The leader and one follower have the 7 in their logs. Is it committed?", zh: 领导者和一个跟随者的日志里都有了 7。它提交了吗？}
        answers: [{en: "Yes", zh: 已提交}, {en: "No", zh: 未提交}]
        right: 1
        claim: open
      says:
        - {if: {outcomeA: ok}, text: {en: "On ${replicas} servers: committed.", zh: "${replicas} 台服务器保存了 7：已提交。"}}
        - {bad: true, text: {en: "On ${replicas} servers: not committed.", zh: "只有 ${replicas} 台服务器保存了 7：未提交。"}}
      caption:
        en: Each row is one server's log. An entry is filled in once that server knows that it is committed.
        zh: 每一行是一台服务器的日志。服务器得知条目已提交后，条目变为实心。
    claims:
      committed: {when: {away: 0..2}, then: {committed: "7", outcomeA: ok}}
      open: {when: {away: 3}, then: {replicas: 2, committed: "", outcomeA: info}}
    after:
      en: |
        The leader counts the acknowledgements, so its entry fills in first. The followers learn about the commit from its next message.
        [Three replicas are enough to commit](claim:committed). [With only ${replicas}, the entry stays uncommitted, and A gets no response](claim:open).
        What happens to such an entry later?
      zh: |
        领导者负责清点确认消息，所以它的条目最先变成实心。跟随者要从它的下一条消息得知条目已提交。
        [三个副本就足以提交](claim:committed)。[只有 ${replicas} 个副本时，条目一直未提交，A 也得不到响应](claim:open)。这样的条目后来会怎样？

  - name: survivor
    heading: {en: Two leaders, zh: 两个领导者}
    before:
      en: |
        A [network partition](thing:partition) separates the leader S1 from its followers. [A](thing:c1) can still reach S1, and writes 7.
        Later, [B](thing:c2) writes 9 on the other side. Eventually, the partition heals.
      zh: |
        [网络分区](thing:partition)把领导者 S1 和它的跟随者隔开了。[A](thing:c1) 仍能连接 S1，并写入 7。随后 [B](thing:c2) 在另一侧写入 9。最后网络恢复。
    figure:
      scenario: |
        name: two-leaders
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms, pre-vote: false, check-quorum: false}}
        seed: 3
        duration: 5s
        network: {latency: 40ms..60ms}
        workload:
          name: register
          clients: 2
          think: 1h
          timeout: 1500ms
          operations: [{client: c1, f: write, key: 1, value: 7, at: 1050ms}, {client: c2, f: write, key: 1, value: 9, at: 2600ms}]
        faults:
          - {timeout: {target: {nodes: [n1]}, timer: election}, at: 10ms}
          - {partition: {shape: groups, groups: [[n1, c1], [n2, n3, n4, n5, c2]]}, at: 1s, for: ${cut}s}
      knobs:
        - {name: cut, label: {en: The partition lasts, zh: 分区持续的时间}, min: 0.2, max: 3, step: 0.4, unit: {en: s, zh: 秒}}
      views: [{view: raft, logs: 4}]
      time: {from: 0.9, until: 4.6, takes: 8}
      question:
        text: {en: "The partition lasts three seconds. Which write is in the logs at the end?", zh: 分区持续三秒。最后日志里留下的是哪次写入？}
        answers: [{en: Only the 7, zh: 只有 7}, {en: Only the 9, zh: 只有 9}, {en: Both, zh: 两个都在}]
        right: 1
        claim: deleted
      says:
        - {if: {committed: "9"}, bad: true, text: {en: S1 discards the uncommitted 7., zh: S1 丢弃了未提交的 7。}}
        - {if: {overwritten: "> 0"}, text: {en: "S1 discards the 7, but A's retry succeeds.", zh: S1 丢弃了 7，但 A 重试成功。}}
        - text: {en: Both writes are committed., zh: 两次写入都已提交。}
      caption: {en: "Servers and entries have the colour of their term: blue for term 1, green for term 2.", zh: 服务器和条目的颜色表示任期：蓝色是任期 1，绿色是任期 2。}
    claims:
      both: {when: {cut: 0.2}, then: {committed: "7 9", leaders: 1}}
      two: {when: {cut: 3}, then: {twoLeaders: "> 1", overwritten: 1}, at: 3.8}
      deleted: {when: {cut: 2.2..3}, then: {committed: "9", overwritten: "> 0", versions: 1, outcomeA: info, outcomeB: ok}}
    after:
      en: |
        [After a short partition, both writes survive](claim:both). During a long partition, the other four servers elect a new leader, so
        [for a while there are two leaders with different logs](claim:two). This is safe, because only the new leader can reach a majority.
        When S1 reconnects, it sees the higher term and steps down. [Its 7 is overwritten, and all five logs match again](claim:deleted).

        Raft has broken no guarantee, because A never got a response. A timeout does not mean that a write failed. It means that the outcome is unknown.
      zh: |
        [分区时间很短时，两次写入都能保留](claim:both)。时间一长，其余四台就会选出新领导者，[于是一度存在两个领导者，日志各不相同](claim:two)。
        这仍然是安全的，因为只有新领导者能联系到多数派。S1 恢复连接后发现更大的任期，便退为跟随者。[它的 7 被覆盖，五份日志重新一致](claim:deleted)。

        Raft 没有违反任何保证，因为 A 从未收到响应。超时并不表示写入失败，只表示结果未知。

  - name: cost
    heading: {en: The cost of consensus, zh: 共识的代价}
    before:
      en: |
        Larger clusters tolerate more failures: three servers survive one crash, five survive two, and nine survive four. So why not run a hundred?
        Watch what a single write costs.
      zh: |
        集群越大，能容忍的故障越多：三台可以宕机一台，五台可以宕机两台，九台可以宕机四台。那为什么不用一百台？看看一次写入的开销。
    figure:
      scenario: |
        name: cost-of-a-write
        system: {name: raft-kv, nodes: ${servers}, options: {election-timeout: 10s..11s, heartbeat: 3s, pre-vote: false, client-retry: 2s}}
        seed: 1
        duration: 2500ms
        network: {latency: 50ms}
        workload:
          name: register
          clients: 1
          think: 1h
          operations: [{client: c1, f: write, key: 1, value: 6, at: 1s}, {client: c1, f: write, key: 1, value: 7, at: 2s}]
        faults: [{timeout: {target: {nodes: [n1]}, timer: election}, at: 10ms}]
      knobs:
        - {name: servers, label: {en: Servers, zh: 服务器台数}, min: 1, max: 9, step: 2, value: 3}
      views: [{view: raft, values: true}]
      time: {from: 2, until: 2.22, at: 2.075, takes: 4}
      question:
        text: {en: "With nine servers instead of three, how long does a write take?", zh: 用九台代替三台，一次写入要花多久？}
        answers: [{en: Just as long, zh: 一样久}, {en: Three times as long, zh: 三倍的时间}]
        right: 0
        claim: nine
      says:
        - text: {en: "${messages} messages, ${latency} ms per write.", zh: "每次写入 ${messages} 条消息，耗时 ${latency} 毫秒。"}
      caption:
        en: Each message takes 50 ms. Only messages between servers are counted. A follower's question mark stays until the next heartbeat announces the commit.
        zh: 每条消息耗时 50 毫秒。只统计服务器之间的消息。跟随者的问号要等下一次心跳告知已提交才会消失。
    claims:
      one: {when: {servers: 1}, then: {messages: 0, latency: 101}}
      three: {when: {servers: 3}, then: {messages: 4, latency: 201}}
      nine: {when: {servers: 9}, then: {messages: 16, latency: 201}}
    after:
      en: |
        [A single server responds in ${latency} ms](claim:one). [Three servers need ${latency} ms and ${messages} messages](claim:three).
        [Nine are just as fast, because the leader contacts its followers in parallel, but they need ${messages} messages](claim:nine). The
        [leader](thing:leader) has to handle every message, so adding servers lowers throughput. That is why most clusters have three or five.
      zh: |
        [单台服务器 ${latency} 毫秒就能响应](claim:one)。[三台需要 ${latency} 毫秒和 ${messages} 条消息](claim:three)。
        [九台一样快，因为领导者并行联系所有跟随者，但需要 ${messages} 条消息](claim:nine)。每条消息都要[领导者](thing:leader)处理，
        所以增加服务器会降低吞吐量。因此大多数集群只用三台或五台。

  - name: search
    heading: {en: Remove one rule, zh: 去掉一条规则}
    before:
      en: |
        Raft has one more essential rule: a server never votes for a candidate whose log is behind its own. A committed entry is stored on a majority, and
        a winner needs votes from a majority, so every new leader has that entry. Is the rule really necessary? Turn it off, and let the simulator
        partition the network at random while it checks each new leader.
      zh: |
        Raft 还有一条关键规则：如果候选者的日志比自己的旧，就不给它投票。已提交的条目保存在多数派上，当选也需要多数派的选票，所以新领导者一定拥有这个条目。
        这条规则真的必要吗？把它关掉，让模拟器随机制造网络分区，并检查每一位新领导者。
    figure:
      scenario: |
        name: random-partitions
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms, pre-vote: false, mutant: ${mutant}}}
        duration: 7s
        network: {latency: 40ms..60ms}
        workload:
          name: register
          clients: 1
          think: 1h
          operations:
            - {client: c1, f: write, key: 1, value: 1, at: 1500ms}
            - {client: c1, f: write, key: 1, value: 2, at: 2500ms}
            - {client: c1, f: write, key: 1, value: 3, at: 3500ms}
            - {client: c1, f: write, key: 1, value: 4, at: 4500ms}
        faults: [{partition: {target: {mode: one}}, every: 2s..3s, for: 200ms..1s}]
        checks: [leader-completeness]
      seeds: 40
      search: true
      knobs:
        - name: rule
          label: {en: Voters, zh: 投票时}
          choices:
            - {value: "off", label: {en: ignore logs, zh: 不比较日志}, with: {mutant: R01}}
            - {value: "on", label: {en: compare logs, zh: 比较日志}, with: {mutant: none}}
      views: [{view: raft, logs: 6}, seeds]
      time: {until: 7, takes: 10}
      says:
        - {if: {failed: 1}, bad: true, text: {en: "Seed ${tried} fails. Press Play.", zh: "种子 ${tried} 出错了，请按播放。"}}
        - {if: {tried: 0}, text: {en: Each square is one seed., zh: 每个方格代表一个种子。}}
        - {if: {left: 0}, text: {en: "All ${tried} seeds pass.", zh: "${tried} 个种子全部通过。"}}
        - text: {en: Searching …, zh: 正在寻找……}
    claims:
      found: {when: {rule: "off"}, then: {tried: 9, broken: leader-completeness}}
      none: {when: {rule: "on"}, then: {tried: 40, failed: 0}}
    after:
      en: |
        [Without the rule, seed ${tried} elects a leader that is missing a committed entry](claim:found). That leader would go on to erase an acknowledged
        write from the other logs. [With the rule, all ${tried} seeds pass](claim:none).

        That is the core of Raft: majorities, random timeouts, a replicated log, and this voting rule.
        In [the workbench](play.html?lesson=free-play), you can drop individual messages and plant other bugs.
      zh: |
        [没有这条规则，种子 ${tried} 就选出了缺少已提交条目的领导者](claim:found)。它接下来会从其他日志中抹掉已经确认的写入。
        [有了这条规则，${tried} 个种子全部通过](claim:none)。

        Raft 的核心就是这些：多数派、随机超时、日志复制，再加上这条投票规则。在[工作台](play.html?lesson=free-play)里，你可以丢弃任意一条消息，还能植入别的错误。

  - name: papers
    heading: {en: Further reading, zh: 延伸阅读}
    after: |
      - Diego Ongaro, John Ousterhout, [In Search of an Understandable Consensus Algorithm](https://raft.github.io/raft.pdf), 2014
      - Diego Ongaro, [Consensus: Bridging Theory and Practice](https://github.com/ongardie/dissertation), 2014
