# What the audit log says of each audited operation and control command, after the name of who did it. `actions` are always
# listed, and `routine` reads and quotes on request. Old entries use these too, so keep what they need.
#
#   {refund/refunded}      the English verb: after "tried to", and when it was done
#   {path.0}               a placeholder of the route, or an argument of the command
#   {request.a.b}          a field of the logged body; likewise `result`, and the snapshot `before`. Of plain text: `result.0`, a word
#   {path.0:departure}     with a format: account, departure, invitee, money, role, scope, settings, term (see `terms`) or time
#   {booking}, {refund}    the booking's reference; the amount that this action refunded
#   [one|other]            the first choice whose values the entry has, or nothing. A refused request has only its path
#   {request.status=off}   in a choice: no text, but the choice needs this value

actions:
  # Orders and the counter
  createCounterOrder:
    en: "{start/started} a counter sale[ of {result.total:money}, booking {booking}]"
    zh: "在窗口下单[，预订 {booking}，金额 {result.total:money}]"
  createCounterCardOrder:
    en: "{start/started} the sale of a pass or gift card[ for {result.total:money}, booking {booking}]"
    zh: "在窗口为通票或礼品卡下单[，预订 {booking}，金额 {result.total:money}]"
  takeCash:
    en: "{take/took} payment for booking {booking}[, total {result.total:money}]"
    zh: "为预订 {booking} 收款[，总额 {result.total:money}]"
  cancelCounterOrder: {en: "{cancel/cancelled} an unpaid sale or change of booking {booking}", zh: "取消预订 {booking} 未支付的订单或改签"}
  refundAnyOrder, refundAnyBooking:
    en: "{refund/refunded} [{refund}|tickets] of booking {booking}[{request.as_credit=true} as a voucher]"
    zh: "为预订 {booking} 退票[，退款 {refund}][{request.as_credit=true}，以代金券退还]"
  correctPassengerName: {en: "{correct/corrected} a passenger's name in booking {booking}", zh: "更正预订 {booking} 的乘客姓名"}
  correctOrderEmail: {en: "{correct/corrected} the email address of booking {booking}", zh: "更正预订 {booking} 的邮箱"}
  exportOrders:
    en: "{export/exported} the [{result.rows=tickets}tickets of the ]order list[ (orders: {result.count})]"
    zh: "导出订单列表[{result.rows=tickets}中的车票][（{result.count} 个订单）]"
  sendDepartureMessage:
    en: "{write/wrote} to the passengers of {path.0:departure}[ (emails: {result.bookings})]"
    zh: "向 {path.0:departure} 的乘客发送通知[（{result.bookings} 封邮件）]"
  waiveFee: {en: "{refund/refunded} [{refund}|tickets] of booking {booking} without a fee", zh: "为预订 {booking} 免费退票[，退款 {refund}]"}
  changeAnyOrder, changeAnyBooking: {en: "{change/changed} a journey of booking {booking}", zh: "为预订 {booking} 办理改签"}
  changeAnyExtras: {en: "{change/changed} the extras of booking {booking}", zh: "变更预订 {booking} 的附加服务"}
  addAnyInfant: {en: "{add/added} an infant to booking {booking}", zh: "为预订 {booking} 添加婴幼儿"}
  voidSale: {en: "{void/voided} the sale of booking {booking}[, giving back {refund}]", zh: "作废预订 {booking}[，退款 {refund}]"}
  returnFee: {en: "{give/gave} back [{refund} of the fees|fees] of booking {booking}", zh: "退还预订 {booking} 的手续费[ {refund}]"}
  setTenders: {en: "{change/changed} the accepted tenders", zh: "修改收款方式"}
  payOutCash:
    en: "{pay/paid} out [{result.paid_out:money}|{result.cash_paid_out:money}|a refund] for booking {booking}"
    zh: "为预订 {booking} 支付退款[ {result.paid_out:money}| {result.cash_paid_out:money}]"
  getPassengers: {en: "{reveal/revealed} the passengers’ names and documents of booking {booking}", zh: "查看预订 {booking} 的乘客姓名和证件"}
  addOrderNote: {en: "{add/added} a note to booking {booking}", zh: "为预订 {booking} 添加备注"}
  deleteOrderNote: {en: "{delete/deleted} a note of booking {booking}", zh: "删除预订 {booking} 的一条备注"}
  resendConfirmation: {en: "{resend/resent} the confirmation of booking {booking}", zh: "重发预订 {booking} 的确认邮件"}
  openShift:
    en: "{open/opened} [shift {result.shift_id} with a float of {result.opening_float:money}|a shift]"
    zh: "开班[（当班记录 {result.shift_id}），备用金 {result.opening_float:money}]"
  transferCash:
    en: "{record/recorded} [{request.direction=in}{request.amount:money} put into|{request.amount:money} taken out of|a transfer for] the drawer of shift {path.0}"
    zh: "为当班记录 {path.0} 登记[{request.direction=in}存入现金 {request.amount:money}|取出现金 {request.amount:money}|现金存取]"
  correctCashCount:
    en: "{correct/corrected} the cash count of shift {path.0}[ from {result.was:money} to {result.counted:money}]"
    zh: "更正当班记录 {path.0} 的实点现金[，由 {result.was:money} 改为 {result.counted:money}]"
  correctTender:
    en: "{correct/corrected} the tender of booking {booking}[: {result.moved:money} from {result.from.name_en} to {result.to.name_en}]"
    zh: "更正预订 {booking} 的收款方式[，{result.moved:money} 由{result.from.name}改为{result.to.name}]"
  closeShift, closeAnyShift:
    en: "{close/closed} shift {path.0}[ with {result.counted:money} counted and a difference of {result.difference:money}]"
    zh: "为当班记录 {path.0} 结账[，实点 {result.counted:money}，差额 {result.difference:money}]"

  # Money
  issueAnyInvoices: {en: "{issue/issued} an invoice for booking {booking}", zh: "为预订 {booking} 开具收据"}
  issueVoucher:
    en: "{issue/issued} a voucher[ of {request.amount:money}][ for “{request.reason}”]"
    zh: "发放代金券[ {request.amount:money}][，原因是“{request.reason}”]"
  voidVoucher: {en: "{void/voided} a voucher[ with {result.balance:money} left]", zh: "作废代金券[，余额 {result.balance:money}]"}
  searchRegister: {en: "{search/searched} vouchers and passes", zh: "查询代金券和通票"}
  getRegisterEntry: {en: "{view/viewed} voucher or pass {path.0}", zh: "查看代金券或通票 {path.0}"}
  voidRegisterEntry: {en: "{void/voided} voucher or pass {path.0}", zh: "作废代金券或通票 {path.0}"}
  redeemAnyVoucher:
    en: "{take/took} a voucher for booking {booking}[, which has {result.paid_by_voucher:money} paid by voucher]"
    zh: "为预订 {booking} 收取代金券[，累计抵扣 {result.paid_by_voucher:money}]"
  getAnyOrderVoucher: {en: "{reveal/revealed} the voucher code of booking {booking}", zh: "查看预订 {booking} 的代金券码"}
  setBalance:
    en: "{change/changed} the balance of {path.0}[ from {request.was:money}][ to {request.balance:money}]"
    zh: "调整 {path.0} 的余额[，原为 {request.was:money}][，改为 {request.balance:money}]"
  putChartOfAccounts: {en: "{edit/edited} the chart of accounts", zh: "修改会计科目"}
  closeAccountingMonth: {en: "{close/closed} the month {path.0}", zh: "对 {path.0} 结账"}
  exportAccountingMonth: {en: "{download/downloaded} the accounting export of {path.0}", zh: "导出 {path.0} 的账务"}
  approveRequest:
    en: "{approve/approved} request {path.0}[ by {result.requested_by.username}][ for {result.amount:money}][{result.status=failed}, which then failed]"
    zh: "批准申请 {path.0}[，申请人 {result.requested_by.username}][，金额 {result.amount:money}][{result.status=failed}，但执行失败]"
  declineRequest:
    en: "{decline/declined} request {path.0}[ by {result.requested_by.username}][ for {result.amount:money}]"
    zh: "驳回申请 {path.0}[，申请人 {result.requested_by.username}][，金额 {result.amount:money}]"
  getApprovedVoucher: {en: "{reveal/revealed} the voucher code of request {path.0}", zh: "查看申请 {path.0} 的代金券码"}
  setRoleLimits:
    en: "{change/changed} the daily limits of the role {path.0:role}[, goodwill {request.goodwill:money}][, waivers {request.waiver:money}][, cash {request.cash_transfer:money}]"
    zh: "修改角色 {path.0:role} 的每日限额[，补偿 {request.goodwill:money}][，免费退票 {request.waiver:money}][，现金取出 {request.cash_transfer:money}]"
  retryPayout: {en: "{retry/retried} refund {path.0}", zh: "重试退款 {path.0}"}
  settlePayout:
    en: "{record/recorded} refund {path.0} as paid by hand[, reference “{request.reference}”]"
    zh: "将退款 {path.0} 登记为人工退款[，凭证“{request.reference}”]"
  claimAnyCompensation: {en: "{claim/claimed} compensation for a delay in booking {booking}", zh: "为预订 {booking} 领取晚点补偿"}
  setCompensationScheme: {en: "{change/changed} the compensation scheme", zh: "修改晚点补偿方案"}
  setDepartureCause: {en: "{record/recorded} the cause of the delay of {path.0:departure}", zh: "登记 {path.0:departure} 的晚点原因"}
  runImport:
    en: "{send/sent} a file of {path.0:term} for moving in[{result.imported=true} (imported: {result.added}, failed: {result.problem_count})|{result.imported=true} (imported: {result.added})]"
    zh: "提交{path.0:term}迁入文件[{result.imported=true}（已迁入 {result.added} 项，失败 {result.problem_count} 项）|{result.imported=true}（已迁入 {result.added} 项）]"
  createPromoCode: {en: "{create/created} [the promo code {result.code}|a promo code]", zh: "创建优惠码[ {result.code}]"}
  editPromoCode: {en: "{change/changed} the promo code {path.0}", zh: "修改优惠码 {path.0}"}
  disablePromoCode: {en: "{switch/switched} off the promo code {path.0}", zh: "停用优惠码 {path.0}"}
  enablePromoCode: {en: "{switch/switched} on the promo code {path.0}", zh: "启用优惠码 {path.0}"}
  putReportSchedule: {en: "{save/saved} a report schedule", zh: "保存报表定时发送任务"}
  deleteReportSchedule: {en: "{delete/deleted} a report schedule", zh: "删除报表定时发送任务"}
  sendScheduledReport: {en: "{send/sent} a scheduled report at once", zh: "立即发送定时报表"}

  # Customers
  setCustomerStatus:
    en: "[{request.status=disabled}{disable/disabled}|{request.status=active}{enable/enabled}|{change/changed} the status of] the customer {path.0:account}"
    zh: "[{request.status=disabled}停用|{request.status=active}启用|停用或启用]客户 {path.0:account}"
  exportCustomerData: {en: "{export/exported} the data of the customer {path.0:account}", zh: "导出客户 {path.0:account} 的数据"}
  exportCustomers: {en: "{export/exported} the customer list", zh: "导出客户列表"}
  eraseCustomer: {en: "{delete/deleted} the customer {path.0:account} permanently", zh: "永久删除客户 {path.0:account}"}
  excuseAccount: {en: "{clear/cleared} the flag of the account {path.0:account}", zh: "解除账号 {path.0:account} 的风控"}

  # Departures
  cancelRun, cancel-departure: {en: "{cancel/cancelled} departure {path.0:departure}", zh: "停运 {path.0:departure} 班次"}
  shortenRun, shorten-departure:
    en: "{shorten/shortened} departure {path.0:departure}[ to {result.runs_from.name_en} – {result.runs_to.name_en}]"
    zh: "缩短 {path.0:departure} 班次的运行区间[，改为{result.runs_from.name}至{result.runs_to.name}]"
  reportBreakdown:
    en: "{handle/handled} a breakdown of departure {path.0:departure}[, relieved by {result.relief_id:departure}]"
    zh: "处理 {path.0:departure} 班次的车辆故障[，由 {result.relief_id:departure} 班次接驳]"
  restockRun, restock-departure:
    en: "{change/changed} the vehicle of departure {path.0:departure}[ to {result.formation}]"
    zh: "更换 {path.0:departure} 班次的车型[，改为 {result.formation}]"
  delayRun, delay-departure:
    en: "{set/set} the delay of departure {path.0:departure}[ to {request.minutes} min]"
    zh: "发布 {path.0:departure} 班次晚点[ {request.minutes} 分钟]"
  copyRun:
    en: "{add/added} an extra departure[, {result.departure_id:departure},] as a copy of {path.0:departure}"
    zh: "按 {path.0:departure} 班次加开[ {result.departure_id:departure} ]班次"
  shiftRun: {en: "{change/changed} the times of departure {path.0:departure}", zh: "调整 {path.0:departure} 班次的时刻"}
  setPlatform, platform-departure:
    en: "{set/set} the platform of departure {path.0:departure}[ at {request.station}][ to {request.platform}]"
    zh: "发布 {path.0:departure} 班次[在 {request.station} ]的站台[ {request.platform}]"
  blockSeats, block-departure: {en: "{block/blocked} seats on departure {path.0:departure}", zh: "封锁 {path.0:departure} 班次的席位"}
  releaseSeats, release-departure:
    en: "{release/released} blocked seats on departure {path.0:departure}"
    zh: "解除 {path.0:departure} 班次的席位封锁"
  closeRunSales, close-departure: {en: "{close/closed} sales for departure {path.0:departure}", zh: "暂停 {path.0:departure} 班次的售票"}
  openRunSales, open-departure: {en: "{reopen/reopened} sales for departure {path.0:departure}", zh: "恢复 {path.0:departure} 班次的售票"}
  getDeparturePassengers:
    en: "{reveal/revealed} the passengers’ names of departure {path.0:departure}"
    zh: "查看 {path.0:departure} 班次的乘客姓名"
  getManifest:
    en: "{download/downloaded} the manifest of departure {path.0:departure}[{before.names=true}, with names]"
    zh: "下载 {path.0:departure} 班次的乘务名单[{before.names=true}（含姓名）]"
  announceSale: {en: "{schedule/scheduled} [the sale “{request.name}”|a sale] with a waiting room", zh: "发布开售计划[“{request.name}”]"}
  changeSalePace:
    en: "{set/set} the admission rate of [“{before.name}”|a waiting room][ to {request.per_minute} a minute]"
    zh: "调整[“{before.name}”的]放行速度[，改为每分钟 {request.per_minute} 人]"
  endSale: {en: "{end/ended} [the waiting room “{before.name}”|a waiting room]", zh: "结束[“{before.name}”的]排队"}

  # Timetable, fares and settings
  createDraft: {en: "{create/created} [the draft “{result.name}”|a draft]", zh: "创建草稿[“{result.name}”]"}
  renameDraft: {en: "{change/changed} the name or comment of [the draft “{result.name}”|a draft]", zh: "修改草稿[“{result.name}”]的名称或备注"}
  deleteDraft: {en: "{delete/deleted} a draft", zh: "删除草稿"}
  uploadDraftFeed: {en: "{upload/uploaded} a timetable into [the draft “{result.name}”|a draft]", zh: "向草稿[“{result.name}”]上传时刻表"}
  deleteDraftFeed: {en: "{remove/removed} the uploaded timetable from a draft", zh: "删除草稿中上传的时刻表"}
  discardDraftChange: {en: "{discard/discarded} an edit of a draft", zh: "撤销草稿中的一项修改"}
  putDraftDocument: {en: "{change/changed} the {path.1:term} of a draft", zh: "修改草稿中的{path.1:term}"}
  putDraftEntity: {en: "{save/saved} “{path.2}” in the {path.1:term} of a draft", zh: "保存草稿中的{path.1:term}“{path.2}”"}
  deleteDraftEntity: {en: "{delete/deleted} “{path.2}” from the {path.1:term} of a draft", zh: "删除草稿中的{path.1:term}“{path.2}”"}
  editDraftEntities:
    en: "{edit/edited} a draft[, starting with its {request.edits.0.collection:term}]"
    zh: "修改草稿[中的{request.edits.0.collection:term}等内容]"
  putDraftStops, putDraftStop: {en: "{change/changed} the stops of service {path.1} in a draft", zh: "修改草稿中班次 {path.1} 的停站"}
  addDraftStop: {en: "{add/added} a stop to service {path.1} in a draft", zh: "为草稿中的班次 {path.1} 添加停站"}
  deleteDraftStop: {en: "{remove/removed} a stop from service {path.1} in a draft", zh: "删除草稿中班次 {path.1} 的停站"}
  activateDraft:
    en: "[{schedule/scheduled} a draft for {request.at:time}|{activate/activated} a draft][ as version {result.version.number}]"
    zh: "[安排草稿于 {request.at:time} 生效|使草稿生效][，版本 {result.version.number}]"
  cancelDraftActivation: {en: "{cancel/cancelled} the scheduled activation of a draft", zh: "取消草稿的定时生效"}
  rollBackCatalog: {en: "{roll/rolled} the timetable and fares back to version {path.0}", zh: "将时刻表和票价回滚到版本 {path.0}"}
  catalog:
    en: "[{path.1=--at}{schedule/scheduled} a timetable for {path.2:time}|{path.0=rollback}{roll/rolled} the timetable and fares back|{import/imported} a timetable]"
    zh: "[{path.1=--at}安排时刻表于 {path.2:time} 生效|{path.0=rollback}回滚时刻表和票价|导入时刻表]"
  changeOperatorSettings:
    en: "{change/changed} the settings[ ({request.values:settings})][, with the comment “{request.comment}”]"
    zh: "修改设置[（{request.values:settings}）][，备注“{request.comment}”]"
  changeShopAppearance: {en: "{change/changed} the shop’s appearance", zh: "修改网站外观"}
  setLanguages: {en: "{change/changed} the passengers’ languages", zh: "修改旅客语言"}
  rewordText: {en: "{reword/reworded} the text {path.1} ({path.0})[ to “{request.text}”]", zh: "修改文案 {path.1}（{path.0}）[为“{request.text}”]"}
  resetText: {en: "{reset/reset} the text {path.1} ({path.0})", zh: "恢复文案 {path.1}（{path.0}）的原文"}
  translateText: {en: "{change/changed} a translation ({path.0})", zh: "修改译文（{path.0}）"}
  putShopPage: {en: "{save/saved} the shop’s page “{path.0}”", zh: "保存网站页面“{path.0}”"}
  deleteShopPage: {en: "{delete/deleted} the shop’s page “{path.0}”", zh: "删除网站页面“{path.0}”"}

  # Staff
  createFirstAdministrator: {en: "{become/became} the first administrator", zh: "成为首位管理员"}
  inviteStaff:
    en: "{invite/invited} [{result.invitation_id:invitee}|a colleague][ into the role “{result.role_en}”]"
    zh: "邀请[ {result.invitation_id:invitee} |同事][担任“{result.role_zh}”]"
  resendInvitation:
    en: "{renew/renewed} [the invitation of {path.0:invitee}|an invitation][ into the role “{before.role_en}”]"
    zh: "重新邀请[ {path.0:invitee} |同事][担任“{before.role_zh}”]"
  revokeInvitation: {en: "{revoke/revoked} an invitation[ into the role “{before.role_en}”]", zh: "撤销[担任“{before.role_zh}”的]邀请"}
  acceptInvitation, acceptOwnInvitation:
    en: "{accept/accepted} an invitation[ from {result.invited_by} into the role “{result.role_en}”]"
    zh: "接受[ {result.invited_by} 的]邀请[，担任“{result.role_zh}”]"
  giveRole:
    en: "{give/gave} [{request.username} the role “{request.role:role}”|somebody a role][ in {request.scope:scope}][ until {request.until:time}]"
    zh: "授予[ {request.username}“{request.role:role}”]角色[，范围 {request.scope:scope}][，有效期至 {request.until:time}]"
  takeRole:
    en: "{revoke/revoked} [the role “{before.role:role}” from {before.username}|a role]"
    zh: "收回[ {before.username} 的“{before.role:role}”]角色"
  appoint-staff:
    en: "{give/gave} {path.0} the role “[{path.1:role}|Administrator]”[ in {path.2:scope}]"
    zh: "授予 {path.0}“[{path.1:role}|管理员]”角色[，范围 {path.2:scope}]"
  dismiss-staff: {en: "{revoke/revoked} all roles from {path.0}", zh: "收回 {path.0} 的全部角色"}
  putRole: {en: "{save/saved} the role “[{request.title}|{path.0:role}]”", zh: "保存角色“[{request.title}|{path.0:role}]”"}
  requireSecondFactor:
    en: "[{request.required=false}{stop/stopped} requiring|{require/required}] two-step verification for the role “{path.0:role}”"
    zh: "[{request.required=false}不再]要求“{path.0:role}”角色使用两步验证"
  resetSecondFactor: {en: "{reset/reset} the two-step verification of {path.0}", zh: "重置 {path.0} 的两步验证"}
  deleteRole: {en: "{delete/deleted} the role “[{before.title_en}|{path.0:role}]”", zh: "删除角色“[{before.title_zh}|{path.0:role}]”"}
  putClient: {en: "{create/created} a secret for the API client {path.0}", zh: "为接口应用 {path.0} 生成密钥"}
  deleteClient: {en: "{delete/deleted} the API client {path.0}", zh: "删除接口应用 {path.0}"}

  # Maintenance
  saveConnection: {en: "{change/changed} the {path.0:term} settings[: {result.changed}]", zh: "修改{path.0:term}设置[：{result.changed}]"}
  testConnection: {en: "{test/tested} the {path.0:term} settings", zh: "测试{path.0:term}设置"}
  removeConnection: {en: "{remove/removed} the {path.0:term} settings", zh: "移除{path.0:term}设置"}
  endTestSales: {en: "{end/ended} the test sales[: {result.orders} orders]", zh: "作废测试订单[：{result.orders} 个]"}
  createPreviewLink: {en: "{make/made} a preview link", zh: "生成预览链接"}
  startBackup: {en: "{start/started} a backup", zh: "开始备份"}
  acceptBackupFolder: {en: "{accept/accepted} the backup folder", zh: "确认使用备份文件夹"}
  downloadBackup: {en: "{download/downloaded} the backup {path.0}", zh: "下载备份 {path.0}"}
  runJob, run-job: {en: "{start/started} the daily job “[{before.text_en}|{path.0}]”", zh: "运行每日任务“[{before.text_zh}|{path.0}]”"}
  confirmClock, confirm-clock: {en: "{confirm/confirmed} the system clock", zh: "确认系统时间"}
  pauseJob, pause-job: {en: "{pause/paused} the daily job “[{before.text_en}|{path.0}]”", zh: "暂停每日任务“[{before.text_zh}|{path.0}]”"}
  resumeJob, resume-job:
    en: "{resume/resumed} the daily job “[{before.text_en}|{path.0}]”"
    zh: "恢复每日任务“[{before.text_zh}|{path.0}]”"
  retryLetter: {en: "{resend/resent} email {path.0}", zh: "重发邮件 {path.0}"}
  endPassengerCall: {en: "{mark/marked} a booking's passengers as told", zh: "将订单的乘客标记为已通知"}
  dismissMissingSales: {en: "{mark/marked} the sales missing after a take-over as settled", zh: "将接管后缺失的销售标记为已处理"}
  takeOver: {en: "{take/took} sales over from another server", zh: "由本服务器接管售票"}
  take-over: {en: "{take/took} sales over from another server", zh: "由本服务器接管售票"}
  dropLetter: {en: "{discard/discarded} email {path.0}", zh: "放弃邮件 {path.0}"}
  rotate-keys: {en: "{rotate/rotated} the encryption keys", zh: "轮换加密密钥"}
  replay-events: {en: "{replay/replayed} events", zh: "重新投递事件"}

  # Agencies
  addKey, addMemberKey: {en: "{create/created} an API key[ for {path.0}]", zh: "[为 {path.0} ]创建 API 密钥"}
  changeKey, changeMemberKey: {en: "{change/changed} API key {path.0}", zh: "修改 API 密钥 {path.0}"}
  setDisruptionCallback: {en: "{subscribe/subscribed} to disruption callbacks", zh: "订阅行程变动回调"}
  dropDisruptionCallback: {en: "{unsubscribe/unsubscribed} from disruption callbacks", zh: "退订行程变动回调"}
  dropKey, dropMemberKey: {en: "{delete/deleted} API key {path.0}", zh: "删除 API 密钥 {path.0}"}
  renewSecret, renewMemberSecret: {en: "{replace/replaced} the secret of API key {path.0}", zh: "更换 API 密钥 {path.0} 的密文"}
  testCallback, testMemberCallback: {en: "{send/sent} a test callback for API key {path.0}", zh: "为 API 密钥 {path.0} 发送测试回调"}
  createTopUp: {en: "{start/started} an online top-up", zh: "发起在线充值"}
  cancelAgencyTask: {en: "{cancel/cancelled} task {path.0}", zh: "取消任务 {path.0}"}
  settleTask: {en: "{decide/decided} the outcome of task {path.0}", zh: "核定任务 {path.0} 的结果"}
  moveTask: {en: "{reassign/reassigned} task {path.0}", zh: "改派任务 {path.0}"}
  rankTask: {en: "{change/changed} the priority of task {path.0}", zh: "调整任务 {path.0} 的优先级"}
  retryTask: {en: "{retry/retried} task {path.0}", zh: "重试任务 {path.0}"}
  runAgencyTaskBatch: {en: "{change/changed} several agency tasks", zh: "批量处理代理任务"}
  addTerminal: {en: "{add/added} a terminal", zh: "添加终端"}
  changeTerminal: {en: "{change/changed} terminal {path.0}", zh: "修改终端 {path.0}"}
  inviteTerminal: {en: "{create/created} a registration code for terminal {path.0}", zh: "为终端 {path.0} 生成注册码"}
  enrolTerminal: {en: "{register/registered} with its code", zh: "凭注册码注册"}
  assignTerminal: {en: "{change/changed} the assignment of terminal {path.0}", zh: "修改终端 {path.0} 的分配"}
  watchTerminal: {en: "{subscribe/subscribed} to the alerts of terminal {path.0}", zh: "关注终端 {path.0}"}
  unwatchTerminal: {en: "{unsubscribe/unsubscribed} from the alerts of terminal {path.0}", zh: "取消关注终端 {path.0}"}
  createTerminalSecret: {en: "{create/created} a secret for terminal {path.0}", zh: "为终端 {path.0} 生成密钥"}
  deleteTerminal: {en: "{delete/deleted} terminal {path.0}", zh: "删除终端 {path.0}"}
  askForScreen: {en: "{request/requested} the screen of terminal {path.0}", zh: "请求终端 {path.0} 的屏幕"}
  nameBranch: {en: "{name/named} a branch", zh: "设置分部名称"}
  putOffice: {en: "{save/saved} office {path.0}", zh: "保存 Office {path.0}"}
  grantOffice: {en: "{give/gave} {path.1} access to office {path.0}", zh: "授权 {path.1} 使用 Office {path.0}"}
  takeOffice: {en: "{revoke/revoked} the access of {path.1} to office {path.0}", zh: "收回 {path.1} 对 Office {path.0} 的授权"}
  assignPnr:
    en: "{reassign or share/reassigned or shared} PNR {path.1} of office {path.0}"
    zh: "转移或共享 Office {path.0} 的 PNR {path.1}"
  addMember: {en: "{create/created} an agency user", zh: "创建代理用户"}
  approveMember: {en: "{approve/approved} the agency user {path.0}", zh: "批准代理用户 {path.0}"}
  setMemberStatus: {en: "{change/changed} the status of the agency user {path.0}", zh: "修改代理用户 {path.0} 的状态"}
  resetMemberPassword: {en: "{reset/reset} the password of the agency user {path.0}", zh: "重置代理用户 {path.0} 的密码"}
  deleteMember: {en: "{delete/deleted} the agency user {path.0}", zh: "删除代理用户 {path.0}"}
  setMemberContact: {en: "{change/changed} the contact details of the agency user {path.0}", zh: "修改代理用户 {path.0} 的联系信息"}
  setOwnContact: {en: "{change/changed} their contact details", zh: "修改自己的联系信息"}
  createBillingAccount: {en: "{add/added} a billing account", zh: "添加月结客户"}
  updateBillingAccount: {en: "{change/changed} the billing account {path.0}", zh: "修改月结客户 {path.0}"}
  recordBillingPayment: {en: "{record/recorded} a payment of the billing account {path.0}", zh: "登记月结客户 {path.0} 的付款"}
  reverseBillingPayment: {en: "{reverse/reversed} a payment of the billing account {path.0}", zh: "冲销月结客户 {path.0} 的付款"}
  issueMonthlyInvoices: {en: "{issue/issued} monthly invoices", zh: "开具月度账单"}
  chargeBillingAccount:
    en: "{charge/charged} booking {booking} to a billing account[, total {result.total:money}]"
    zh: "将预订 {booking} 挂账[，总额 {result.total:money}]"
  putReseller: {en: "{set/set} the terms of the reseller {path.0}", zh: "设置代售点 {path.0}"}
  putMember: {en: "{change/changed} the agency user {path.0}", zh: "修改代理用户 {path.0}"}
  changeFunds:
    en: "{change/changed} the funds of the agency user {path.0}[ by a {result.0:term} of {result.1}]"
    zh: "调整代理用户 {path.0} 的资金[，{result.0:term} {result.1}]"
  addPrice: {en: "{add/added} a task price", zh: "添加任务价格"}
  changePrice: {en: "{change/changed} task price {path.0}", zh: "修改任务价格 {path.0}"}
  dropPrice: {en: "{delete/deleted} task price {path.0}", zh: "删除任务价格 {path.0}"}
  setAgencySetting: {en: "{change/changed} the agency setting “{path.0}”", zh: "修改代理设置“{path.0}”"}
  clearAgencySetting: {en: "{reset/reset} the agency setting “{path.0}”", zh: "恢复代理设置“{path.0}”的默认值"}
  enableMemberEndpoint: {en: "{enable/enabled} a callback address of {path.0}", zh: "恢复 {path.0} 的回调地址"}
  publishAgencyAnnouncement: {en: "{publish/published} an announcement to agencies", zh: "发布代理公告"}
  withdrawAgencyAnnouncement: {en: "{withdraw/withdrew} announcement {path.0}", zh: "撤回代理公告 {path.0}"}
  replayMemberCallback: {en: "{resend/resent} the callback of task {path.0}", zh: "重发任务 {path.0} 的回调"}
  replayMemberCallbacks: {en: "{resend/resent} the callbacks of {path.0}", zh: "重发 {path.0} 的回调"}

  # Drivers
  assignDrivers: {en: "{change/changed} the drivers of {path.0:departure}", zh: "调整 {path.0:departure} 的司机"}
  getDriverDeparture: {en: "{open/opened} the driver’s passenger list of {path.0:departure}", zh: "查看 {path.0:departure} 的司机旅客名单"}
  markBoarding:
    en: "{record/recorded} [{request.action=check_in}a check-in|{request.action=undo_check_in}an undone check-in|{request.action=no_show}a no-show|\
      {request.action=undo_no_show}an undone no-show|a passenger’s boarding][ for booking {booking}]"
    zh: "[{request.action=check_in}按名单检票|{request.action=undo_check_in}撤销检票|{request.action=no_show}登记旅客未到|\
      {request.action=undo_no_show}撤销未到登记|登记乘车情况][，预订 {booking}]"
  reportOwnDelay:
    en: "{report/reported} a delay[ of {request.minutes} min] on {path.0:departure}"
    zh: "报告 {path.0:departure} 晚点[ {request.minutes} 分钟]"
  sellOnBoard:
    en: "{sell/sold} tickets on board {path.0:departure}[ for {result.total:money}, booking {booking}]"
    zh: "在 {path.0:departure} 车上售票[，预订 {booking}，金额 {result.total:money}]"
  getOnBoardBarcodes: {en: "{show/showed} the barcodes of booking {booking} on board", zh: "在车上出示预订 {booking} 的车票条码"}
  printOnBoardTickets: {en: "{print/printed} the tickets of booking {booking} on board", zh: "在车上打印预订 {booking} 的车票"}
  recordPassRide: {en: "{admit/admitted} a pass without a reservation on {path.0:departure}", zh: "在 {path.0:departure} 登记未预订座位的通票乘车"}
  payOutOnBoard:
    en: "{pay/paid} out a refund on board {path.0:departure}[, booking {booking}]"
    zh: "在 {path.0:departure} 车上退还应退款[，预订 {booking}]"
  voidOnBoardSale:
    en: "{void/voided} a sale on board {path.0:departure}[ of {result.total:money}, booking {booking}]"
    zh: "作废 {path.0:departure} 的一笔车上售票[，预订 {booking}，金额 {result.total:money}]"

routine:
  getChartOfAccounts: {en: "{view/viewed} the chart of accounts", zh: "查看会计科目"}
  listChargeableAccounts: {en: "{list/listed} the accounts that can be charged", zh: "查看可挂账的客户"}
  getDepartureDrivers: {en: "{view/viewed} the drivers of {path.0:departure}", zh: "查看 {path.0:departure} 的司机"}
  listDriverDepartures: {en: "{list/listed} their own departures", zh: "查看自己的班次"}
  scanOnBoard: {en: "{scan/scanned} a ticket on board {path.0:departure}", zh: "在 {path.0:departure} 扫码检票"}
  quoteOnBoardSale: {en: "{quote/quoted} a sale on board {path.0:departure}", zh: "在 {path.0:departure} 车上询价"}
  listPassengerCalls: {en: "{view/viewed} the passengers to call, with phone numbers", zh: "查看待电话通知的乘客及其电话"}
  listUnreachableBookings: {en: "{view/viewed} the bookings that cannot be reached, with phone numbers", zh: "查看收不到通知的订单及其电话"}
  previewDepartureMessage: {en: "{preview/previewed} a message to the passengers of {path.0:departure}", zh: "预览发给 {path.0:departure} 乘客的通知"}
  getAnyOrder, getAnyBooking: {en: "{view/viewed} booking {booking}", zh: "查看预订 {booking}"}
  getOrderTimeline: {en: "{view/viewed} the timeline of booking {booking}", zh: "查看预订 {booking} 的动态"}
  listOrderNotes: {en: "{view/viewed} the notes of booking {booking}", zh: "查看预订 {booking} 的备注"}
  listTenders: {en: "{view/viewed} the accepted tenders", zh: "查看收款方式"}
  getOrderCash: {en: "{view/viewed} the counter payments of booking {booking}", zh: "查看预订 {booking} 的窗口收支"}
  listAnyInvoices: {en: "{view/viewed} the invoices of booking {booking}", zh: "查看预订 {booking} 的收据"}
  printAnyInvoices: {en: "{download/downloaded} the invoices of booking {booking}", zh: "下载预订 {booking} 的收据"}
  listIssuedInvoices: {en: "{view/viewed} the issued invoices", zh: "查看已开具的收据"}
  printTickets: {en: "{print/printed} the tickets of booking {booking}", zh: "打印预订 {booking} 的车票"}
  listAnyAlternatives: {en: "{look/looked} for other routes for booking {booking}", zh: "查询预订 {booking} 可改签的路线"}
  quoteAnyRefund, quoteAnyBookingRefund, quoteWaiver: {en: "{quote/quoted} a refund of booking {booking}", zh: "查询预订 {booking} 的退票费"}
  quoteAnyChange, quoteAnyBookingChange: {en: "{quote/quoted} a change of booking {booking}", zh: "查询预订 {booking} 的改签费"}
  quoteAnyExtras: {en: "{quote/quoted} other extras for booking {booking}", zh: "查询预订 {booking} 的附加服务费用"}
  quoteCounterOrder: {en: "{quote/quoted} a counter sale", zh: "在窗口询价"}
  searchAgencyTasks: {en: "{search/searched} for agency tasks", zh: "搜索代理任务"}
  searchOrders: {en: "{search/searched} for orders", zh: "搜索订单"}
  searchTrains: {en: "{search/searched} for departures", zh: "搜索班次"}
  searchCustomers: {en: "{search/searched} for customers", zh: "搜索客户"}
  listAnyOrders: {en: "{view/viewed} the order list", zh: "查看订单列表"}
  listCustomers: {en: "{view/viewed} the customer list", zh: "查看客户列表"}
  getCustomer: {en: "{view/viewed} the customer {path.0:account}", zh: "查看客户 {path.0:account}"}
  getOwnReseller: {en: "{view/viewed} their reseller's account", zh: "查看本代售点的账户余额"}
  listOwnResellerSales: {en: "{view/viewed} their sales as a reseller", zh: "查看本代售点的销售"}
  getOwnStatement: {en: "{view/viewed} their statement", zh: "查看本代售点的对账单"}
  listOwnShifts: {en: "{view/viewed} their own shifts", zh: "查看自己的当班记录"}
  listShifts: {en: "{view/viewed} everybody’s shifts", zh: "查看所有人的当班记录"}
  getShift: {en: "{view/viewed} shift {path.0}", zh: "查看当班记录 {path.0}"}
  listShiftMovements: {en: "{view/viewed} the payments of shift {path.0}", zh: "查看当班记录 {path.0} 的收支明细"}
  printShiftReport: {en: "{print/printed} the report of shift {path.0}", zh: "打印当班记录 {path.0} 的结账单"}
  getCashReconciliation: {en: "{view/viewed} the counter’s reconciliation", zh: "查看窗口对账"}
  listDepartures: {en: "{view/viewed} the departures", zh: "查看班次列表"}
  getDepartureChart: {en: "{view/viewed} the seats of departure {path.0:departure}", zh: "查看 {path.0:departure} 班次的席位图"}
  getDepartureImpact:
    en: "{count/counted} the passengers affected by a change of departure {path.0:departure}"
    zh: "查看调整 {path.0:departure} 班次影响的乘客人数"
  getSalesReport: {en: "{view/viewed} the sales report", zh: "查看销售报表"}
  getRevenueReport: {en: "{view/viewed} the revenue report", zh: "查看收入报表"}
  getRefundsReport: {en: "{view/viewed} the refunds report", zh: "查看退改报表"}
  getChannelsReport: {en: "{view/viewed} the channels report", zh: "查看渠道报表"}
  getTaxReport: {en: "{view/viewed} the tax report", zh: "查看税额报表"}
  getOriginDestinationReport: {en: "{view/viewed} the origin and destination report", zh: "查看起讫站报表"}
  getSegmentLoadReport: {en: "{view/viewed} the load report", zh: "查看区间客座率报表"}
  getUnmetDemandReport: {en: "{view/viewed} the unmet demand report", zh: "查看未满足需求报表"}
  getProductsReport: {en: "{view/viewed} the products report", zh: "查看产品报表"}
  getStaffReport: {en: "{view/viewed} the staff report", zh: "查看员工报表"}
  getTendersReport: {en: "{view/viewed} the tenders report", zh: "查看收款方式报表"}
  getVouchersReport: {en: "{view/viewed} the vouchers report", zh: "查看代金券报表"}
  listReportSchedules: {en: "{view/viewed} the report schedules", zh: "查看报表定时发送任务"}
  getDashboard: {en: "{view/viewed} the dashboard", zh: "查看仪表盘"}
  listFailedPayments: {en: "{view/viewed} the failed payments", zh: "查看失败的支付"}
  getDraftFeedReport: {en: "{view/viewed} the import report of a draft", zh: "查看草稿的导入报告"}
  matchDraftStations: {en: "{search/searched} for stations in a draft", zh: "查找草稿中的车站"}
  getDraftDiagram: {en: "{view/viewed} the diagram of a line", zh: "查看运行图"}
  testPrice: {en: "{test/tested} a price", zh: "试算票价"}
  getFareMatrix: {en: "{view/viewed} the fares of service {path.1}", zh: "查看班次 {path.1} 的票价表"}
  getOperatorSettings: {en: "{view/viewed} the settings", zh: "查看设置"}
  getSettingsHistory: {en: "{view/viewed} the history of the settings", zh: "查看设置的修改记录"}
  getAnyCompensation: {en: "{view/viewed} the compensation of booking {booking}", zh: "查看预订 {booking} 的晚点补偿"}
  getAnyDelayCertificate: {en: "{print/printed} a delay certificate of booking {booking}", zh: "打印预订 {booking} 的晚点证明"}
  listCompensationClaims: {en: "{view/viewed} the compensation claims", zh: "查看晚点补偿列表"}
  getCompensationScheme: {en: "{view/viewed} the compensation scheme", zh: "查看晚点补偿方案"}
  getDepartureCause: {en: "{view/viewed} the cause of the delay of {path.0:departure}", zh: "查看 {path.0:departure} 的晚点原因"}
  previewImport: {en: "{preview/previewed} a file of {path.0:term} for moving in", zh: "预览{path.0:term}迁入文件"}
  listPromoCodes: {en: "{view/viewed} the promo codes", zh: "查看优惠码"}

terms:
  vouchers: {en: "vouchers", zh: "代金券"}
  customers: {en: "customers", zh: "客户"}
  passes: {en: "passes", zh: "通票"}
  bookings: {en: "bookings", zh: "订单"}
  site: {en: "site address", zh: "网站地址"}
  mail: {en: "email", zh: "邮件"}
  stripe: {en: "Stripe", zh: " Stripe "}
  alipay: {en: "Alipay", zh: "支付宝"}
  wechat_pay: {en: "WeChat Pay", zh: "微信支付"}
  sandbox: {en: "sandbox", zh: "沙箱支付"}
  sign_on: {en: "single sign-on", zh: "单点登录"}
  backups: {en: "backup", zh: "备份"}
  heartbeat: {en: "heartbeat", zh: "心跳监控"}
  network: {en: "operator’s details", zh: "运营方信息"}
  stations: {en: "stations", zh: "车站"}
  transfer-times: {en: "transfer times", zh: "换乘时间"}
  sale-times: {en: "on-sale times", zh: "起售时间"}
  classes: {en: "classes", zh: "席别"}
  coach-layouts: {en: "seat maps", zh: "座位图"}
  formations: {en: "vehicles", zh: "车型"}
  formation-rules: {en: "vehicle rules", zh: "车型规则"}
  calendars: {en: "calendars", zh: "开行日历"}
  services: {en: "services", zh: "班次"}
  departures: {en: "single departures", zh: "单个班次"}
  fare-settings: {en: "fare settings", zh: "票价设置"}
  fares: {en: "fares", zh: "票价"}
  rates: {en: "distance rates", zh: "里程费率"}
  discounts: {en: "discounts", zh: "折扣"}
  areas: {en: "fare zones", zh: "票价区"}
  area-fares: {en: "zone fares", zh: "分区票价"}
  conditional-fares: {en: "fares with conditions", zh: "附条件的票价"}
  bands: {en: "distance bands", zh: "里程区段"}
  festivals: {en: "holiday periods", zh: "节假日"}
  rule-sets: {en: "refund and change rules", zh: "退改规则"}
  quotas: {en: "quotas", zh: "票额"}
  invoice-terms: {en: "invoice details", zh: "收据信息"}
  selling-settings: {en: "selling settings", zh: "售票设置"}
  fare-rules: {en: "price adjustments", zh: "调价规则"}
  passenger-types: {en: "passenger types", zh: "乘客类型"}
  products: {en: "products", zh: "产品"}
  carriers: {en: "carriers", zh: "承运人"}
  lines: {en: "lines", zh: "线路"}
  fare-periods: {en: "price changes", zh: "调价安排"}
  own-changes: {en: "own changes", zh: "自行修改"}
  product-order: {en: "order of products", zh: "产品顺序"}
  order-discounts: {en: "return and group discounts", zh: "往返和团体折扣"}
  recharge: {en: "top-up", zh: "充值"}
  deduction: {en: "deduction", zh: "扣款"}
  refund: {en: "refund", zh: "退款"}
  correction: {en: "correction", zh: "更正"}
  fare_refund: {en: "fare refund", zh: "退还票款"}
