import type zh from './zh'

export default {
  title: 'Cluster',
  description: 'The leader handles every change. Followers answer searches and forward the rest.',
  embedded: 'This server runs alone',
  embeddedText: 'Its data is in the data folder. To survive the loss of any one machine, move to PostgreSQL with chepiao migrate and start several nodes.',
  leader: 'Leader',
  epoch: 'Epoch {epoch}',
  online: 'Nodes online',
  noFollower: 'No follower can take over',
  standbys: 'Synchronous standbys',
  noStandby: 'Losing the database’s machine loses data',
  journal: 'Journal position',
  nodes: 'Nodes',
  node: 'Node',
  role: 'Role',
  lag: 'Lag',
  release: 'Release',
  catalog: 'Catalog version',
  seen: 'Last report',
  secondsAgo: '{seconds} s ago',
  roles: { leader: 'Leader', follower: 'Follower', starting: 'Starting', lost: 'Unreachable' },
} satisfies typeof zh
