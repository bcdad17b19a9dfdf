title: {en: "Where does a key live?", zh: 一个键该放在哪里？}
summary:
  en: Add a server, and see how much of your data has to move. Then try consistent hashing, virtual nodes and replicas.
  zh: 增加一台服务器，看看有多少数据需要迁移。再试试一致性哈希、虚拟节点和副本。
sections:
  - name: modulo
    before:
      en: |
        You have more data than one server can hold, so you split it by *key*. The simplest way to pick a server is to *hash* the key to a number,
        divide it by the number of servers, and use the remainder.
      zh: |
        数据多到一台服务器装不下，只好按“键”分片。最简单的办法是算出键的“哈希值”，再对服务器台数取模，余数是几就放到哪台。
    figure:
      placement: {servers: "${servers}", keys: 1000, joins: true}
      knobs:
        - {name: servers, label: {en: Servers, zh: 服务器台数}, min: 2, max: 7}
      views: [{view: buckets, shown: 14, rows: 8}]
      question:
        text: {en: "You add a fifth server to four. How many of the keys must move?", zh: 原有四台服务器，再加第五台。有多少键需要迁移？}
        answers: [{en: A fifth, zh: 五分之一}, {en: Half, zh: 一半}, {en: Four fifths, zh: 五分之四}]
        right: 2
        claim: most
      says:
        - {if: {servers: 2}, text: {en: "Adding S2 moves ${moved}% of the keys.", zh: "加入 S2 后，${moved}% 的键需要迁移。"}}
        - {bad: true, text: {en: "Adding S${servers} moves ${moved}% of the keys.", zh: "加入 S${servers} 后，${moved}% 的键需要迁移。"}}
      caption:
        en: The figure shows the hashes of 14 out of 1,000 keys. The filled keys moved when the last server was added.
        zh: 图中是 1000 个键中 14 个的哈希值。实心的键在最后一台服务器加入时发生了迁移。
    claims:
      most: {when: {servers: 5}, then: {moved: 79, movedElsewhere: "> 500"}}
      worse: {when: {servers: 7}, then: {moved: 86}}
    after:
      en: |
        The new server needs only a fifth of the keys. Yet [${moved}% of them move, mostly between the old servers](claim:most), because dividing by five
        gives different remainders than dividing by four. It gets worse as you grow: [a seventh server moves ${moved}%](claim:worse).
        So just when your servers are overloaded, they have to transfer [most of their data](thing:moved).

        These figures are not scripted animations. Whenever you move a control, this page places the keys with Orrery's hashing code.
        Sentences marked ✓ are tested against that code. Click a sentence to see its example.
      zh: |
        新服务器只需要五分之一的键，结果却[有 ${moved}% 的键发生迁移，而且大多是在旧服务器之间](claim:most)，因为对五取模和对四取模的结果不同。
        规模越大越糟：[加入第七台要迁移 ${moved}%](claim:worse)。偏偏在服务器不堪重负、需要扩容的时候，它们还得传输[大部分数据](thing:moved)。

        这些图不是预先做好的动画。你每次调整控件，页面都会用 Orrery 的哈希代码重新分配键。带对勾的句子都经过检验，点击即可查看。

  - name: ring
    heading: {en: The hash ring, zh: 哈希环}
    before:
      en: |
        Arrange all possible hashes in a circle, so that every key has a position on it. Hash the servers' names onto the same circle.
        Each key belongs to the next server clockwise. This is *consistent hashing*.
      zh: |
        把所有可能的哈希值排成一个环，每个键在环上都有自己的位置。再把服务器的名字也哈希到同一个环上。每个键属于顺时针方向的下一台服务器。这就是“一致性哈希”。
    figure:
      placement: {servers: "${servers}", vnodes: 1, keys: 1000, joins: true}
      knobs:
        - {name: servers, label: {en: Servers, zh: 服务器台数}, min: 2, max: 8}
      views: [{view: ring, shown: 40}]
      question:
        text: {en: "You add a fifth server to the ring. Do any keys move between the four old servers?", zh: 在环上加入第五台服务器。会有键在原来的四台之间迁移吗？}
        answers: [{en: Many, zh: 很多}, {en: A few, zh: 少数}, {en: None, zh: 一个也没有}]
        right: 2
        claim: only
      says:
        - text: {en: "Adding S${servers} moves ${moved}% of the keys.", zh: "加入 S${servers} 后，${moved}% 的键需要迁移。"}
      caption:
        en: The dots are 40 of 1,000 keys, each in its server's colour. The circled keys moved when the last server was added.
        zh: 圆点是 1000 个键中的 40 个，颜色与所属服务器相同。带圈的键在最后一台服务器加入时发生了迁移。
    claims:
      only: {when: {servers: 3..8}, then: {movedElsewhere: 0}}
      fifth: {when: {servers: 5}, then: {moved: 6}}
    after:
      en: |
        A new server splits one arc and takes over part of it. [No other keys move](claim:only).
        [The fifth server takes only ${moved}% of the keys](claim:fifth). That is far less than a fifth, because the arcs are so uneven.
      zh: |
        新服务器把一段弧一分为二，接管其中一段。[其他键都不用迁移](claim:only)。[第五台服务器只分到 ${moved}% 的键](claim:fifth)，远少于五分之一，因为各段弧的长短太不均匀了。

  - name: vnodes
    heading: {en: Virtual nodes, zh: 虚拟节点}
    before:
      en: |
        The servers' positions are effectively random, and random points are not evenly spaced. The fix is more randomness. Give each server
        many positions, called *virtual nodes*, so that its long and short arcs average out.
      zh: |
        服务器的位置实际上是随机的，而随机的点分布并不均匀。解决办法是引入更多随机性：给每台服务器分配很多个位置，叫作“虚拟节点”，让长弧和短弧互相抵消。
    figure:
      placement: {servers: 8, vnodes: "${places}", keys: 1}
      knobs:
        - name: places
          label: {en: Virtual nodes per server, zh: 每台服务器的虚拟节点数}
          slider: true
          choices: [{value: 1, label: "1"}, {value: 2, label: "2"}, {value: 5, label: "5"}, {value: 10, label: "10"}, {value: 30, label: "30"},
            {value: 100, label: "100"}, {value: 300, label: "300"}]
      views: [{view: ring, size: 230}, {view: shares, scale: 45}]
      question:
        text: {en: "Which of these numbers of virtual nodes is enough for no server to have more than 15% of the keys?", zh: 下面哪个虚拟节点数足以让每台服务器的键都不超过 15%？}
        answers: [2, 10, 100]
        right: 2
        claim: even
      says:
        - {if: {most: "> 15"}, bad: true, text: {en: "Loads range from ${least}% to ${most}%.", zh: "负载在 ${least}% 到 ${most}% 之间。"}}
        - text: {en: "Loads range from ${least}% to ${most}%.", zh: "负载在 ${least}% 到 ${most}% 之间。"}
    claims:
      uneven: {when: {places: 1}, then: {most: 40, least: 3}}
      ten: {when: {places: 2..10}, then: {most: "> 15"}}
      even: {when: {places: 100}, then: {most: 14, points: 800}}
    after:
      en: |
        With perfect load balance, each server would have 12.5% of the keys. [With one position each, one server has ${most}% and another has ${least}%](claim:uneven).
        [Ten virtual nodes are not enough](claim:ten). [A hundred bring the maximum down to ${most}%, but the ring grows to ${points} entries](claim:even), and
        every client that routes requests needs a copy.
      zh: |
        负载完全均衡时，每台服务器应有 12.5% 的键。[每台只有一个位置时，一台分到 ${most}%，另一台只有 ${least}%](claim:uneven)。[十个虚拟节点还不够](claim:ten)。
        [一百个能把最大负载降到 ${most}%，但环上有了 ${points} 个节点](claim:even)，而每个负责路由请求的客户端都得保存这张表。

  - name: copies
    heading: {en: When servers fail, zh: 服务器宕机时}
    before:
      en: |
        When a server's disk fails, its keys are gone. So store *replicas*: keep walking clockwise, and put each key on the next
        servers too. Here, six servers have two virtual nodes each, and [S2](thing:n2) and [S4](thing:n4) fail at the same time.
      zh: |
        服务器的磁盘一坏，上面的键就丢了。所以需要“副本”：沿顺时针继续走，把键也存到后面的服务器上。
        图中六台服务器各有两个虚拟节点，[S2](thing:n2) 和 [S4](thing:n4) 同时宕机。
    figure:
      placement: {servers: 6, vnodes: 2, replicas: "${copies}", keys: 1000, dead: n2 n4}
      knobs:
        - {name: copies, label: {en: Replicas per key, zh: 每个键的副本数}, min: 1, max: 3}
      views: [{view: ring, shown: 36}]
      question:
        text: {en: "With two replicas of each key, is any data lost?", zh: 每个键有两个副本，还会丢数据吗？}
        answers: [{en: "Yes", zh: 会}, {en: "No", zh: 不会}]
        right: 0
        claim: two
      says:
        - {if: {lost: 0}, text: {en: Every key still has a replica., zh: 每个键都至少还剩一个副本。}}
        - {bad: true, text: {en: "${lost}% of the keys are lost.", zh: "${lost}% 的键丢失了。"}}
      caption:
        en: Each dot is a replica, which is hollow if its server has failed. ✗ marks a key with no replica left.
        zh: 每个圆点是一个副本，空心表示它所在的服务器已宕机。✗ 表示所有副本都已丢失的键。
    claims:
      one: {when: {copies: 1}, then: {lost: 42}}
      two: {when: {copies: 2}, then: {lost: 5}}
      three: {when: {copies: 3}, then: {lost: 0}}
    after:
      en: |
        [With one replica, you lose ${lost}% of the keys](claim:one). [With two, you still lose ${lost}%](claim:two): [the keys](thing:lost) that were stored on exactly these two servers.
        [With three, you lose nothing](claim:three), but you pay for three times the storage.
      zh: |
        [只有一个副本时，会丢失 ${lost}% 的键](claim:one)。[两个副本仍会丢失 ${lost}%](claim:two)，也就是恰好存在这两台上的[那些键](thing:lost)。
        [三个副本则一个也不丢](claim:three)，代价是三倍的存储空间。

  - name: pairs
    heading: {en: Virtual nodes and data loss, zh: 虚拟节点与数据丢失}
    before:
      en: |
        With two replicas, a double failure loses data only if the two servers are neighbours somewhere on the ring. Eight servers form 28 pairs.
        A pair's cell is [red](thing:lost) if its failure loses keys, and [green](thing:passed) otherwise.
      zh: |
        使用两个副本时，两台服务器只有在环上某处相邻，同时宕机才会丢数据。八台服务器可以组成 28 对。同时宕机会丢键的组合是[红色](thing:lost)，否则是[绿色](thing:passed)。
    figure:
      placement: {servers: 8, vnodes: "${places}", replicas: 2, keys: 1}
      knobs:
        - name: places
          label: {en: Virtual nodes per server, zh: 每台服务器的虚拟节点数}
          slider: true
          choices: [{value: 1, label: "1"}, {value: 2, label: "2"}, {value: 5, label: "5"}, {value: 10, label: "10"}, {value: 30, label: "30"}, {value: 100, label: "100"}]
      views: [pairs]
      question:
        text: {en: "With more virtual nodes, a double failure loses data …", zh: 虚拟节点越多，两台同时宕机时丢数据的概率……}
        answers: [{en: Less often, zh: 越小}, {en: Equally often, zh: 不变}, {en: More often, zh: 越大}]
        right: 2
        claim: always
      says:
        - {if: {fatal: "> 14"}, bad: true, text: {en: "${fatal} of ${pairs} pairs lose keys.", zh: "${pairs} 对里有 ${fatal} 对会丢键。"}}
        - text: {en: "${fatal} of ${pairs} pairs lose keys.", zh: "${pairs} 对里有 ${fatal} 对会丢键。"}
      caption: {en: A cell shows the percentage of all keys that is lost., zh: 格中的数字是丢失的键占全部键的比例。}
    claims:
      rare: {when: {places: 1}, then: {fatal: 8, pairs: 28, worst: 40}}
      always: {when: {places: 100}, then: {fatal: 28, worst: 5}}
    after:
      en: |
        [With one position per server, ${fatal} of the ${pairs} pairs lose data, up to ${worst}% of it](claim:rare). With a hundred, every server neighbours every other server, so
        [all ${fatal} pairs lose data, though no more than ${worst}%](claim:always). Virtual nodes turn an unlikely large loss into a certain small loss.
        If any loss forces you to restore a backup, that is a bad trade.
      zh: |
        [每台只有一个位置时，${pairs} 对里有 ${fatal} 对会丢数据，最多丢 ${worst}%](claim:rare)。有一百个虚拟节点时，任意两台都相邻，
        [${fatal} 对全都会丢数据，不过最多只丢 ${worst}%](claim:always)。虚拟节点把小概率的大损失变成了必然的小损失。如果丢一点数据就得从备份恢复，这并不划算。

  - name: hot
    heading: {en: Hot keys, zh: 热点键}
    before:
      en: |
        With a hundred virtual nodes per server, the keys are spread evenly. But load comes from requests, and one day half of them are for the same
        [hot key](thing:hot).
      zh: |
        每台服务器有一百个虚拟节点，键已经分布得很均匀。可是负载来自请求。总有一天，一半的请求都会集中到同一个[热点键](thing:hot)上。
    figure:
      placement: {servers: "${servers}", vnodes: 100, keys: 1, hot: 50}
      knobs:
        - {name: servers, label: {en: Servers, zh: 服务器台数}, min: 4, max: 8}
      views: [{view: shares, scale: 68, height: 288}]
      question:
        text: {en: "If you go from four servers to eight, does the busiest server's load halve?", zh: 从四台扩容到八台，最忙那台的负载能减半吗？}
        answers: [{en: "Yes", zh: 能}, {en: "No", zh: 不能}]
        right: 1
        claim: eight
      says:
        - {bad: true, text: {en: "One server gets ${most}% of the requests.", zh: "最忙的服务器承担了 ${most}% 的请求。"}}
    claims:
      four: {when: {servers: 4}, then: {most: 62}}
      eight: {when: {servers: 8}, then: {most: 57}}
    after:
      en: |
        [With four servers, the busiest handles ${most}% of the requests](claim:four). [With eight, it still handles ${most}%](claim:eight).
        No hash function can split a single key. You have to replicate it, for example in caches.

        So consistent hashing moves few keys when servers come and go. It does not balance load for free, and it does not make data loss rarer.
        [The workbench](play.html?lesson=empty-disk) runs a complete key-value store on a ring. Wipe a server's disk there, and watch it recover its keys from the other replicas.
      zh: |
        [四台服务器时，最忙的一台承担 ${most}% 的请求](claim:four)。[八台时，它仍要承担 ${most}%](claim:eight)。任何哈希函数都无法拆分单个键，只能增加它的副本，比如使用缓存。

        总之，一致性哈希的好处是增减服务器时只需迁移少量的键。它不会自动带来负载均衡，也不会降低丢数据的概率。
        [工作台](play.html?lesson=empty-disk)里有一个运行在哈希环上的完整键值存储。清空一台服务器的磁盘，看它如何从其他副本恢复数据。

  - name: papers
    heading: {en: Further reading, zh: 延伸阅读}
    after: |
      - David Karger et al., [Consistent Hashing and Random Trees](https://doi.org/10.1145/258533.258660), 1997
      - Giuseppe DeCandia et al., [Dynamo: Amazon's Highly Available Key-value Store](https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf), 2007
