// Replies of the notification services whose HTTP status or code alone misleads, with the outcome that `chepiao watch test` must print.
const [sent, retried, refused] = ['sent', 'not sent', 'refused']

export const replies = [
  ['dingtalk', retried, 200, { errcode: 660026, errmsg: 'sending too many messages per minute' }],
  ['dingtalk', refused, 200, { errcode: 300005, errmsg: 'token is not exist' }],
  ['feishu', retried, 400, { code: 9499, msg: 'too many request', data: {} }],
  ['feishu', retried, 400, { code: 99991400, msg: 'request trigger frequency limit' }],
  ['feishu', refused, 400, { code: 9499, msg: 'Bad Request', data: {} }],
  ['feishu', sent, 200, { Extra: null, StatusCode: 0, StatusMessage: 'success' }],
  ['serverchan', retried, 400, { code: 40001, message: '[AUTH]超过当天的发送次数限制[5]，请稍后再试' }],
  ['bark', refused, 500, { code: 500, message: 'push failed: APNS push failed: BadDeviceToken' }],
  ['bark', retried, 500, { code: 500, message: 'push failed: APNS push failed: ExpiredProviderToken' }],
  ['aliyun_voice', retried, 400, { Code: 'Throttling.Api', Message: 'Request was denied due to api flow control.' }],
  ['aliyun_voice', refused, 200, { Code: 'isv.MOBILE_NUMBER_ILLEGAL', Message: 'invalid number' }],
].map(([kind, meaning, ...reply]) => ({ kind, meaning, reply }))
