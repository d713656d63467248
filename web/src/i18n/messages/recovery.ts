export const zh = {
  account: '用户名或邮箱',
  code: '邮件中的验证码',
  done: '密码已重置，所有设备已退出登录。',
  heading: '忘记密码',
  how: '我们将向该账号的邮箱发送邮件。',
  link: '忘记密码？',
  send: '发送邮件',
  sent: '如果该账号存在，邮件已发出。请点击邮件中的链接，或在此输入验证码。',
  set: '设置新密码',
}

export const en: typeof zh = {
  account: 'Username or email',
  code: 'Code from the email',
  done: 'Password changed. You are now signed out on all devices.',
  heading: 'Reset your password',
  how: 'We’ll email you a link to set a new password.',
  link: 'Forgot your password?',
  send: 'Send email',
  sent: 'If that account exists, we’ve sent it an email. Open the link in it, or enter its code here.',
  set: 'Set new password',
}
