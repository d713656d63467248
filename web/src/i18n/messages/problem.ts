export const zh = {
  childLeftBehind: '儿童将没有成人同行，请同时选择儿童车票。儿童车票在其他订单中的，请先退票或取消该订单；有未支付的改签订单的，请先支付或取消。',
  client_failure: '页面出错了，请重试',
  network_failure: '无法连接服务器，请检查网络后重试',
  no_leader: '服务暂时不可用，请稍后重试',
  outcome_unknown: '服务暂时中断，本次操作可能已经生效。请稍后查看结果，确认未生效再重试。',
  unexpected_answer: '服务器响应异常，请稍后重试',
}

export const en: typeof zh = {
  childLeftBehind: 'A child would be left without an adult. Select the child’s ticket too. If it is in another order, refund or cancel that one first. If a change is unpaid, pay or cancel it first.',
  client_failure: 'Something went wrong. Please try again.',
  network_failure: 'We can’t reach the server. Check your connection and try again.',
  no_leader: 'The service is briefly unavailable. Please try again in a moment.',
  outcome_unknown: 'The service was interrupted, and your request may have gone through. Please wait a moment and check before you try again.',
  unexpected_answer: 'The server sent an unexpected response. Please try again later.',
}
