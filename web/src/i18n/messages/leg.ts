export const zh = {
  arrivalPlatform: '到达站台：{platform}。',
  badges: {
    cancelled: '停运',
    changed: '时刻调整',
    delayed: '晚点',
    missed: '赶不上换乘',
    unreachable: '无法衔接',
  },
  cancelled: '本次列车在该区间停运。',
  changed: '时刻已调整为 {now}，购票时为 {sold}。',
  delayed: '晚点约 {delay}，预计 {times}。',
  feeFree: '相关车票可免费退票或改签。',
  missed: '预计无法赶上本次列车。',
  platform: '上车站台：{platform}。',
  sold: '原定',
}

export const en: typeof zh = {
  arrivalPlatform: 'Arrives at platform {platform}.',
  badges: {
    cancelled: 'Cancelled',
    changed: 'Timetable changed',
    delayed: 'Delayed',
    missed: 'Connection missed',
    unreachable: 'Can’t be reached',
  },
  cancelled: 'This train is cancelled between these stations.',
  changed: 'This train now runs as {now}, instead of {sold}.',
  delayed: 'About {delay} late. Expected {times}.',
  feeFree: 'You can refund or change these tickets without a fee.',
  missed: 'You are likely to miss this connection.',
  platform: 'Departs from platform {platform}.',
  sold: 'Booked',
}
