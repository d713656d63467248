export const zh = {
  add: '添加乘车人',
  heading: '常用乘车人',
  none: '暂无常用乘车人',
  remove: '删除',
  removeOne: '删除 {name}',
  save: '保存',
  why: '购票时可直接选择。删除乘车人不影响已购车票。',
}

export const en: typeof zh = {
  add: 'Add passenger',
  heading: 'Saved passengers',
  none: 'No saved passengers yet',
  remove: 'Remove',
  removeOne: 'Remove {name}',
  save: 'Save',
  why: 'Save passengers to book faster. Removing one doesn’t affect tickets you’ve already bought.',
}
