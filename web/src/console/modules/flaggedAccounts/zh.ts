export default {
  title: '风控名单',
  description: '疑似由程序自动操作的账号。风险分会自行衰减；解除限制后，一天内按常规受理。',
  account: '账号',
  measure: '措施',
  reason: '原因',
  score: '风险分',
  until: '预计解除时间',
  clear: '解除限制',
  cleared: '已解除限制',
  empty: '没有被限制的账号',
  more: '被限制的账号较多，此处仅显示一部分。',
  measures: { challenged: '需先完成验证', delayed: '延迟受理', refused: '暂不受理', slow_lane: '最后受理' },
  reasons: {
    challenge_failed: '验证多次失败', even_pace: '请求间隔过于规律', hasty_order: '未浏览即下单', instant_order: '登录后瞬间下单',
    limit_reached: '请求过于频繁', new_account: '刚刚注册', seats_gathered: '与他人集中囤占同一班次', seats_returned: '反复占座后放弃',
  },
}
