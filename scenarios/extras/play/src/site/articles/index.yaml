title: {en: "Break distributed systems by hand", zh: 亲手弄坏分布式系统}
summary:
  en: Interactive articles about locks, consensus, hashing and transactions. Every figure runs on Orrery, a deterministic simulator for distributed systems.
  zh: 关于锁、共识、哈希和事务的交互式文章。每张图都由分布式系统确定性模拟器 Orrery 实时运行。
sections:
  - name: cluster
    before:
      en: |
        **Orrery is a deterministic simulation testing tool for distributed systems.** You describe a cluster and its faults, and Orrery runs it in virtual time.
        When a check fails, the seed reproduces the failure exactly. You can use it from the command line, or test your own code with JUnit.

        On this site, Orrery runs in your browser. These five servers execute its Raft implementation:
        [they survive the loss of their leader](claim:survives), but [they stop without a majority](claim:stops).
      zh: |
        Orrery 是一个**分布式系统的确定性模拟测试工具**。你描述集群和故障，它就在虚拟时间里运行整个集群。检查失败时，用同一个种子就能精确重现故障。
        你可以在命令行里使用它，也可以通过 JUnit 测试自己的代码。

        在本站，Orrery 直接运行在你的浏览器里。下面五台服务器执行的就是它的 Raft 实现：[领导者宕机后，集群照常工作](claim:survives)；[凑不齐多数派，集群就会停止服务](claim:stops)。
    figure:
      scenario: |
        name: five-servers
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms, pre-vote: false}}
        seed: 1
        duration: 4s
        network: {latency: 40ms..60ms}
        workload: {name: register, clients: 1, think: 1h, timeout: 5s, operations: [{client: c1, f: write, key: 1, value: 7, at: 2500ms}]}
        faults: [{timeout: {target: {nodes: [n1]}, timer: election}, at: 10ms}, {kill: {target: {nodes: [${nodes}]}}, at: 1s}]
      knobs:
        - name: dead
          label: {en: After one second, zh: 一秒之后}
          choices:
            - {value: 1, label: {en: the leader crashes, zh: 领导者宕机}, with: {nodes: n1}}
            - {value: 3, label: {en: three servers crash, zh: 三台服务器宕机}, with: {nodes: "n1, n2, n3"}}
      views: [raft]
      time: {from: 0.6, until: 3.9, takes: 9}
      says:
        - {if: {leaders: 1}, bad: true, text: {en: Two of five cannot elect a leader., zh: 五台只剩两台，选不出领导者。}}
        - text: {en: A new leader takes over., zh: 新领导者接管了集群。}
    claims:
      survives: {when: {dead: 1}, then: {leaders: 2, outcomeA: ok}}
      stops: {when: {dead: 3}, then: {leaders: 1, outcomeA: info}}
