export default {
  title: '统计报表',
  description: '按任务结束时间统计（{zone}），每周从周一开始。',
  names: { execution: '任务执行', terminals: '终端使用', users: '用户活跃', revenue: '收入', errors: '异常' },
  spending: '消费',
  groupings: { day: '日', week: '周', month: '月', type: '业务类型', terminal: '终端', office: 'Office', user: '用户', source: '来源' },
  measures: {
    tasks: '任务数', DONE: '成功', unsuccessful: '未成功', FAILED: '失败', EXPIRED: '超时', CANCELLED: '取消', retries: '重试次数', tickets: '出票张数',
    successRate: '成功率', errorRate: '失败及超时率', wait: '平均等待', run: '平均执行', busy: '累计执行', fee: '服务费', fare: '票款',
  },
  seconds: '{count} 秒',
  minutes: '{count} 分钟',
  hours: '{count} 小时',
  weekOf: '{day} 当周',
  unassigned: '未分配',
  table: '报表明细',
  none: '这段时间没有已结束的任务',
  noneText: '请换一个时间范围，或清除筛选条件。',
}
