export const zh = {
  end: '退出',
  endOne: '退出 {device}',
  endOthers: '退出其他所有设备',
  heading: '登录设备',
  this: '当前设备',
  unknown: '未知设备',
  used: '最近使用 {time}',
}

export const en: typeof zh = {
  end: 'Sign out',
  endOne: 'Sign out {device}',
  endOthers: 'Sign out all other devices',
  heading: 'Signed-in devices',
  this: 'This device',
  unknown: 'Unknown device',
  used: 'Last used {time}',
}
