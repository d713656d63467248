export const zh = {
  add: '添加乘车人',
  heading: '常用乘车人',
  none: '还没有人',
  remove: '移除',
  removeOne: '移除 {name}',
  save: '保存',
  why: '订票时可直接选择。用您的账号登录的程序只能为这些人购票。移除后，已购车票上的姓名不变。',
}

export const en: typeof zh = {
  add: 'Add traveller',
  heading: 'My travellers',
  none: 'Nobody yet',
  remove: 'Remove',
  removeOne: 'Remove {name}',
  save: 'Save',
  why: 'Choose them when you book. Programs that you sign in here buy for these people only. Tickets keep the name of who is removed.',
}
