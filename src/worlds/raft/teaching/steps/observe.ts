import type { Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { electTwoLeaders, stopTheCluster } from '../goals.ts';
import { faultSweepSteps, logRepair } from './detours.ts';

const clusterSizeQuestion = 'How many servers may fail in a cluster of six? And if a partition splits it in half?';

const clusterSize: Step<ReplicatedQueuePresetId> = {
  kind: 'ask',
  id: 'cluster-size',
  title: 'Would a sixth server help?',
  preset: 'partition-3-2',
  atMs: 1_200,
  minutes: 4,
  say: 'Here, three of the five servers keep committing without the other two.',
  question: 'How many failed servers can a cluster of six tolerate? What happens if a partition splits it in half?',
  removedFields: { 'cluster-size': clusterSizeQuestion },
  answer:
    'Still only two, because six servers need four for a quorum. An even split stops both halves. So run three or five servers, spread over three zones. With only two zones, you lose the quorum if the larger zone fails.',
  misconception: 'One more server means that one more may crash.',
  notes:
    'Everyone shows a number with their fingers before anyone talks. Talk in pairs, then hear two or three without judging them. If nobody makes the common mistake, move on. The sixth server costs a copy and an acknowledgement, and gains nothing. Then ask for four servers: they tolerate a single failure.',
  sections: ['discuss'],
};

const minorityWrite: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'minority-write',
  title: 'A write on the minority side',
  preset: 'minority-writes',
  showsLogs: true,
  minutes: 3.5,
  say: 'The leader and one follower are cut off. Client 1 writes `x = 1` to the old leader, and client 2 writes `x = 2` on the other side.\n\nWatch the last entry on servers 1 and 5.',
  notes:
    'Ask: was client 1 ever told “done”? No, so nothing that was promised is lost. All that the client knows is that the outcome is unknown. The optional steps on Figures 7 and 8 are the hardest of the day.',
  more: [logRepair],
  sections: ['minority-writes'],
};

export const observe: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'quorum',
    title: 'How many servers can crash?',
    preset: 'kill-two-kill-three',
    showsLogs: true,
    minutes: 4,
    say: 'Kill servers one by one, and watch whether new cells still fill in. A log can hold any write: `x=1005` is client 1 setting a key, as in etcd.',
    goal: stopTheCluster,
    notes:
      'Everyone tries it on their own phone. Then show a solution, and count the copies aloud as an entry fills: three of five. Without a quorum a leader still appends, but no client gets an OK. Ask whether they’d rather get no answer or a wrong one. Raft chooses no answer. Let the solution play on: one server returns, and the waiting entries commit. However the network splits, at most one side has a quorum. In a live room, then press *Tools* and *Keep playing*, and switch on “Everyone may break it” for two minutes. To return to the step, switch it off and press Page Up, or the back arrow in your notes.',
    ifRunningLate: 'Leave out “Everyone may break it”.',
    sections: ['two-copies', 'kill-two-kill-three'],
    needs: ['log'],
    more: [
      {
        label: 'Six servers, and Service Fabric',
        steps: [
          clusterSize,
          {
            kind: 'run',
            id: 'service-fabric-failover',
            title: 'Two Service Fabric failovers',
            preset: 'service-fabric-failover',
            say: 'This stateful service has three replicas. Service Fabric removes a failed replica from the set that counts towards a quorum, but never shrinks that set below a minimum, `MinReplicaSetSize`. It also appoints the leader (the *primary*), whereas our servers elect theirs.',
            minutes: 3,
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'partition',
    title: 'Who leads?',
    preset: 'partition-3-2',
    minutes: 3.5,
    say: 'All {servers} servers are up again. *Network partition* cuts some of them off from the rest, starting with the leader.\n\nWatch the crowns and the terms.',
    goal: electTwoLeaders,
    notes:
      '“Two leaders!” is what people usually shout here, and the misconception is that Raft guarantees one leader at a time ([Raft paper, section 5.2](https://raft.github.io/raft.pdf)). Read the two terms aloud. Ask why a partition of three servers doesn’t work: the leader keeps its majority. Ask what the old leader can do with a write: append it, but never commit it. With time to spare, press *Tools* and open “Minority writes and frozen servers”.',
    mentions: [
      { of: ['quorum'], text: 'are up again.', otherwise: 'are up.' },
      {
        of: ['kill-the-leader'],
        text: 'Watch the crowns and the terms.',
        otherwise: 'Watch the crowns and the **terms**, which number the elections.',
      },
    ],
    more: [{ label: 'Minority writes and frozen servers', steps: [minorityWrite, ...faultSweepSteps] }],
    sections: ['partition-3-2'],
  },
  {
    kind: 'program',
    id: 'starter',
    title: 'The client’s code',
    preset: 'kill-the-leader',
    program: 'client',
    task: 'watch',
    levels: ['find-leader'],
    minutes: 2,
    say: 'Raft only protects the jobs it has committed. Two clients run this starter code, which tells their apps that every job is saved. Check whether all those jobs reach the logs.',
    notes:
      'Some jobs never reach the logs. A server that doesn’t lead refuses the job, and this code never looks at `response.ok`. All the cluster’s guarantees hold, but the app still loses jobs. Nobody types yet.',
    sections: [],
    mentions: [{ of: ['build'], text: 'Nobody types yet.' }],
  },
];
