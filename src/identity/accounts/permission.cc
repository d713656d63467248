#include "identity/accounts/permission.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

using enum standard_role;

// Staff's operations are the administrator's, too.
constexpr std::uint16_t staff(std::initializer_list<standard_role> roles = {}) {
  auto bits = 1U << std::to_underlying(administrator);
  for (auto const each : roles) {
    bits |= 1U << std::to_underlying(each);
  }
  return static_cast<std::uint16_t>(bits);
}
constexpr auto kOwn = std::uint16_t{1U << std::to_underlying(customer)};
constexpr auto kPart = permission_row::reach::part;

constexpr auto kTable = std::to_array<permission_row>({
    // What people do with what is theirs.
    {"signOut", "退出登录", "Sign out", kOwn},
    {"listSessions", "查看登录设备", "See where one is signed in", kOwn},
    {"endSession", "退出某个设备", "Sign a device out", kOwn},
    {"endOtherSessions", "退出其他所有设备", "Sign all other devices out", kOwn},
    {"getMe", "查看自己的账户", "See one's account", kOwn},
    {"changeMe", "设置邮件语言", "Choose the language of letters", kOwn},
    {"changePassword", "修改密码", "Change one's password", kOwn},
    {"askConfirmation", "验证或更换邮箱", "Confirm or change one's address", kOwn},
    {"drawFactorSecret", "准备两步验证", "Prepare two-step sign-in", kOwn},
    {"enrolFactor", "开启两步验证", "Turn two-step sign-in on", kOwn},
    {"removeFactor", "关闭两步验证", "Turn two-step sign-in off", kOwn},
    {"getDeviceSignIn", "查看请求登录的设备", "See a device that asks to be signed in", kOwn},
    {"answerDeviceSignIn", "允许或拒绝设备登录", "Sign a device in, or refuse", kOwn},
    {"getPermissions", "查看自己的权限", "See what one may do", kOwn},
    {"createOrder", "订票", "Take seats", kOwn},
    {"listOrders", "查看自己的订单列表", "List one's orders", kOwn},
    {"joinWaitlist", "候补", "Wait for seats", kOwn},
    {"addWatchJob", "创建抢票任务", "Have a journey watched and bought", kOwn},
    {"listWatchJobs", "查看抢票任务", "See one's watch jobs", kOwn},
    {"stopWatchJob", "停止抢票任务", "Stop a watch job", kOwn},
    {"listNotificationChannels", "查看自己的通知渠道", "See how one is told", kOwn},
    {"addNotificationChannel", "添加通知渠道", "Add a way to be told", kOwn},
    {"removeNotificationChannel", "删除通知渠道", "Remove a way to be told", kOwn},
    {"testNotificationChannel", "测试通知渠道", "Send oneself a test message", kOwn},
    {"listNotices", "查看通知", "Read one's notices", kOwn},
    {"getStatement", "查看自己的账单", "See what one paid and got back", kOwn},
    {"getOrder", "查看自己的订单", "See one's order", kOwn},
    {"payOrder", "支付订单", "Pay an order", kOwn},
    {"getPayment", "查看自己的支付", "See what became of one's payment", kOwn},
    {"getBalance", "查看自己的余额", "See one's balance", kOwn},
    {"cancelOrder", "取消订单", "Cancel an order", kOwn},
    {"refundTickets", "退票", "Give tickets back", kOwn},
    {"quoteRefund", "查询退票费", "Ask what a refund costs", kOwn},
    {"changeTickets", "改签", "Change tickets", kOwn},
    {"quoteChange", "查询改签费", "Ask what a change costs", kOwn},
    {"getTicketQr", "查看车票二维码", "See a ticket's QR code", kOwn},
    {"getTicketAztec", "查看车票条码", "See a ticket's barcode", kOwn},
    {"getTicketsPdf", "下载车票", "Print tickets", kOwn},
    {"getJourneyCalendar", "下载行程日历", "Take a journey into a calendar", kOwn},
    {"makeOutInvoice", "开具发票", "Have an order invoiced", kOwn},
    {"getInvoices", "查看发票", "See one's invoices", kOwn},
    {"getInvoicePdf", "下载发票", "Print one's invoices", kOwn},
    {"getInvoiceData", "下载发票数据", "Take an invoice as data", kOwn},
    {"getPersonalData", "下载个人数据", "See all that is kept of oneself", kOwn},
    {"listTravellers", "查看常用乘车人", "See one's list of travellers", kOwn},
    {"addTraveller", "添加常用乘车人", "Put somebody on one's list of travellers", kOwn},
    {"removeTraveller", "移除常用乘车人", "Take somebody off one's list of travellers", kOwn},
    {"getPhone", "查看手机号", "See one's phone number", kOwn},
    {"setPhone", "设置手机号", "Set one's phone number", kOwn},
    {"erasePhone", "删除手机号", "Take one's phone number away", kOwn},
    {"eraseAccount", "注销账号", "Erase one's account", kOwn},
    {"quoteOrder", "查询票价", "Ask what an order costs", kOwn},
    {"enterSale", "进入候车室", "Come into a waiting room", kOwn},
    {"getEntry", "查看排队位置", "See one's place in line", kOwn},
    {"publishTask", "发布代理任务", "Have a terminal do something", kOwn},
    {"quoteTask", "查询代理任务价格", "Ask what a task costs", kOwn},
    {"proposeTasks", "用文字或语音描述代理任务", "Say a task in one's own words", kOwn},
    {"listTasks", "查看自己的代理任务", "List one's tasks", kOwn},
    {"getTask", "查看自己的代理任务详情", "See one's task", kOwn},
    {"getTaskResult", "下载自己的代理任务结果", "Read a long result of one's task", kOwn},
    {"cancelTask", "取消自己的代理任务", "Cancel one's task", kOwn},
    {"typeAtHost", "使用主机会话", "Work at the host's desk", kOwn},
    {"openHostSocket", "通过 WebSocket 使用主机会话", "Work at the host's desk over a WebSocket",
     kOwn},
    {"listOwnTerminals", "查看可用的终端", "See terminals that one may have at work", kOwn},
    {"listOwnOffices", "查看自己的 Office", "See offices that one may work for", kOwn},
    {"getMembership", "查看自己的代理账户", "See one's account with the agencies", kOwn},
    {"joinAgencies", "申请成为代理用户", "Ask to work for an agency", kOwn},
    {"listKeys", "查看自己的接口密钥", "See one's API keys", kOwn},
    {"addKey", "创建接口密钥", "Make an API key", kOwn},
    {"changeKey", "修改接口密钥", "Change an API key", kOwn},
    {"dropKey", "删除接口密钥", "Drop an API key", kOwn},
    {"renewSecret", "更换接口密钥的密文", "Renew an API key's secret", kOwn},
    {"listCalls", "查看自己的接口调用", "See what one's programs asked", kOwn},
    {"checkSignature", "调试签名", "Learn why a signature is refused", kOwn},
    {"listFunds", "查看自己的充值和扣款", "See one's recharges and deductions", kOwn},
    {"listEntries", "查看自己的代理账目", "See one's entries", kOwn},
    {"listDays", "查看自己的每日余额", "See one's balance of each day", kOwn},
    {"listCallbacks", "查看自己的回调", "See one's callbacks", kOwn},
    {"getCallback", "查看回调详情", "See a callback", kOwn},
    {"replayCallback", "重新发送回调", "Send a callback again", kOwn},
    {"replayCallbacks", "重新发送一段时间内的回调", "Send callbacks of a time again", kOwn},
    {"listEndpoints", "查看出错的回调地址", "See endpoints that fail", kOwn},
    {"enableEndpoint", "恢复回调地址", "Give an endpoint another chance", kOwn},
    {"listSchedules", "查看定时任务", "See one's schedules", kOwn},
    {"addSchedule", "创建定时任务", "Make a schedule", kOwn},
    {"changeSchedule", "修改定时任务", "Change a schedule", kOwn},
    {"dropSchedule", "删除定时任务", "Drop a schedule", kOwn},
    {"listTaskNotices", "查看代理通知", "Read one's notices about tasks", kOwn},
    {"readTaskNotices", "标记代理通知为已读", "Mark notices about tasks as read", kOwn},
    {"getStatistics", "查看自己的任务统计", "See sums over one's tasks", kOwn},
    {"exportTable", "导出自己的任务和账目", "Take one's tasks and money as a file", kOwn},
    {"watchTasks", "实时接收任务动态", "Hear of news about one's tasks", kOwn},
    // How departures are run.
    {"getRun", "查看列车开行情况", "See how a departure is run",
     staff({dispatcher, clerk, gate, support, auditor})},
    {"cancelRun", "停运列车", "Cancel a departure", staff({dispatcher})},
    {"shortenRun", "变更列车运行区间", "Cut a departure short", staff({dispatcher})},
    {"restockRun", "更换车底", "Swap the coaches of a departure", staff({dispatcher})},
    {"delayRun", "发布列车晚点", "Announce a delay", staff({dispatcher})},
    {"setPlatform", "发布站台", "Announce a platform", staff({dispatcher})},
    {"blockSeats", "封锁席位", "Block seats", staff({dispatcher})},
    {"releaseSeats", "解除席位封锁", "Release blocked seats", staff({dispatcher})},
    {"closeRunSales", "暂停车次售票", "Close sales for a departure", staff({dispatcher})},
    {"openRunSales", "恢复车次售票", "Reopen sales for a departure", staff({dispatcher})},
    {"listFormations", "查看车底", "List coaches", staff({dispatcher, auditor})},
    // Catalog versions.
    {"listCatalogVersions", "查看时刻表和票价版本", "List catalog versions",
     staff({dispatcher, finance, auditor})},
    {"getCatalogVersion", "查看时刻表和票价版本详情", "See a catalog version",
     staff({dispatcher, finance, auditor})},
    {"compareCatalogVersions", "比较时刻表和票价版本", "Compare catalog versions",
     staff({dispatcher, finance, auditor})},
    {"exportCatalogVersion", "导出时刻表和票价版本", "Export a catalog version",
     staff({dispatcher, finance, auditor})},
    {"rollBackCatalog", "回滚时刻表和票价", "Roll the catalog back", staff()},
    // Catalog drafts.
    {"listDrafts", "查看草稿列表", "List catalog drafts", staff({dispatcher, finance, auditor})},
    {"createDraft", "创建草稿", "Create a catalog draft", staff({dispatcher})},
    {"getDraft", "查看草稿", "Get a draft", staff({dispatcher, finance, auditor})},
    {"renameDraft", "修改草稿名称和备注", "Change the name or comment of a draft",
     staff({dispatcher})},
    {"deleteDraft", "删除草稿", "Delete a draft", staff({dispatcher})},
    {"uploadDraftFeed", "向草稿上传数据", "Upload a feed into a draft", staff({dispatcher})},
    {"deleteDraftFeed", "删除草稿中上传的数据", "Remove the feed of a draft", staff({dispatcher})},
    {"listDraftChanges", "查看草稿的修改", "List the edits of a draft",
     staff({dispatcher, finance, auditor})},
    {"discardDraftChange", "撤销草稿中的一项修改", "Discard an edit of a draft",
     staff({dispatcher})},
    {"getDraftCollection", "查看草稿中的列表或设置", "Get a list or a document of a draft",
     staff({dispatcher, finance, auditor})},
    {"putDraftDocument", "修改草稿中的设置", "Replace a document of a draft", staff({dispatcher})},
    {"getDraftEntity", "查看草稿中的一项", "Get an entity of a draft",
     staff({dispatcher, finance, auditor})},
    {"putDraftEntity", "添加或修改草稿中的一项", "Create or replace an entity of a draft",
     staff({dispatcher})},
    {"deleteDraftEntity", "删除草稿中的一项", "Delete an entity of a draft", staff({dispatcher})},
    {"getDraftStops", "查看草稿中车次的停站", "Get the stops of a service in a draft",
     staff({dispatcher, finance, auditor})},
    {"putDraftStops", "替换草稿中车次的停站", "Replace the stops of a service in a draft",
     staff({dispatcher})},
    {"addDraftStop", "在草稿中添加停站", "Add a stop in a draft", staff({dispatcher})},
    {"putDraftStop", "在草稿中修改停站", "Change a stop in a draft", staff({dispatcher})},
    {"deleteDraftStop", "在草稿中删除停站", "Delete a stop in a draft", staff({dispatcher})},
    {"getDraftDifference", "比较草稿与现行版本", "Compare a draft with the version in force",
     staff({dispatcher, finance, auditor})},
    {"getDraftImpact", "查看草稿对已售车票的影响", "Get the impact of a draft on sold tickets",
     staff({dispatcher, finance, auditor})},
    {"activateDraft", "使草稿立即或定时生效", "Activate a draft, now or at a set time", staff()},
    {"cancelDraftActivation", "取消草稿的定时生效", "Cancel the scheduled activation of a draft",
     staff()},
    // At the gate and at the counter.
    {"getBoarding", "下载乘车名单", "Take the list of a departure to a gate",
     staff({dispatcher, gate, auditor})},
    {"checkIn", "检票", "Check tickets in", staff({gate})},
    {"getAnyOrder", "查看任何订单", "See anybody's order",
     staff({clerk, support, finance, auditor})},
    {"getPassengers", "查看乘车人姓名和证件", "See names and documents of passengers",
     staff({support})},
    {"waiveFee", "免费退票", "Refund without a fee", staff({support})},
    // Orders.
    // Customers.
    // Counter sales and cash shifts.
    // The departures board.
    // Reports.
    // The dashboard.
    // Catalog editors.
    {"editDraftEntities", "在草稿中批量修改", "Edit several entities of a draft at once",
     staff({dispatcher})},
    {"matchDraftStations", "按名称查找草稿中的车站", "Find the stations of a draft by name",
     staff({dispatcher, finance, auditor})},
    {"getDraftDiagram", "查看运行图", "See the time-distance diagram of a line",
     staff({dispatcher, finance, auditor})},
    // Sales with a waiting room.
    {"announceSale", "公布起售", "Announce a sale with a waiting room", staff({dispatcher})},
    {"changeSalePace", "调整放行速度", "Change how many are let in", staff({dispatcher})},
    {"endSale", "结束排队", "End a waiting room", staff({dispatcher})},
    {"takeCash", "窗口收款", "Take money for an order at a counter", staff({clerk})},
    // The books.
    {"getAnyBalance", "查看任何余额", "See anybody's balance",
     staff({clerk, support, finance, auditor})},
    {"setBalance", "调整余额", "Change a balance", staff({finance})},
    {"listPayouts", "查看待退款项", "See money that is due back",
     staff({support, finance, auditor})},
    {"retryPayout", "重试退款", "Try a refund again", staff({support, finance})},
    {"settlePayout", "登记人工退款", "Settle a refund by hand", staff({finance})},
    {"getClosedDays", "查看日结账目", "See the books of each day", staff({finance, auditor})},
    {"getClosedDaysCsv", "导出日结账目", "Export the books of each day", staff({finance, auditor})},
    // Who behaves like a program.
    {"listWatched", "查看风控名单", "See who is held back", staff({support, auditor})},
    {"excuseAccount", "解除风控", "Serve somebody like others again", staff({support})},
    // How the service is run.
    {"listServiceFailures", "查看支付和登录服务的错误",
     "See errors of payment and sign-on providers", staff({support, finance, auditor, technician})},
    {"listJobs", "查看每日任务", "See the daily jobs", staff({technician, auditor})},
    {"runJob", "运行每日任务", "Run a daily job", staff({technician})},
    {"pauseJob", "暂停每日任务", "Pause a daily job", staff({technician})},
    {"resumeJob", "恢复每日任务", "Resume a daily job", staff({technician})},
    {"listLetters", "查看邮件发送情况", "See what became of letters",
     staff({support, auditor, technician})},
    {"retryLetter", "重新发送邮件", "Send a letter again", staff({support, technician})},
    {"dropLetter", "放弃邮件", "Drop a letter", staff({support, technician})},
    {"getLogbook", "查看操作日志", "Read the logbook", staff({auditor})},
    {"getLogbookCheckpoint", "导出日志校验点", "Take a checkpoint of the logbook",
     staff({auditor})},
    // Agencies: over the part of the operator where they lie. The first eight are what their users
    // may
    // have done.
    {"queryAv", "代理：查询余票", "Agencies: ask what is free", staff({clerk}), kPart},
    {"bookPnr", "代理：预订", "Agencies: book", staff({clerk}), kPart},
    {"extractPnr", "代理：提取订座记录", "Agencies: read a booking", staff({clerk}), kPart},
    {"cancelPassenger", "代理：取消乘机人", "Agencies: cancel a passenger", staff({clerk}), kPart},
    {"cancelPnr", "代理：取消订座记录", "Agencies: cancel a booking", staff({clerk}), kPart},
    {"issueTicket", "代理：出票", "Agencies: issue tickets", staff({clerk}), kPart},
    {"extractTicketNo", "代理：提取票号", "Agencies: read ticket numbers", staff({clerk}), kPart},
    {"authorizePnr", "代理：授权订座记录", "Agencies: let an office read a booking", staff({clerk}),
     kPart},
    {"listAgencyTasks", "查看代理任务", "See tasks of agencies", staff({support, auditor}), kPart},
    {"getAgencyTask", "查看代理任务详情", "See a task, names included", staff({support}), kPart},
    {"getAgencyTaskResult", "下载代理任务结果", "Read a long result of a task", staff({support}),
     kPart},
    {"cancelAgencyTask", "取消代理任务", "Cancel somebody's task", staff({support}), kPart},
    {"settleTask", "核定任务结果", "Decide what became of a task", staff({support}), kPart},
    {"moveTask", "改派任务", "Give a task to another terminal", staff({support}), kPart},
    {"rankTask", "调整任务优先级", "Change a task's priority", staff({support}), kPart},
    {"retryTask", "重试任务", "Have a task done again", staff({support}), kPart},
    {"listTerminals", "查看终端", "See terminals", staff({support, auditor, technician}), kPart},
    {"getTerminal", "查看终端详情", "See a terminal", staff({support, technician}), kPart},
    {"addTerminal", "添加终端", "Add terminals", staff({technician}), kPart},
    {"changeTerminal", "修改终端", "Change terminals", staff({technician}), kPart},
    {"inviteTerminal", "生成终端注册码", "Invite a machine to be a terminal", staff({technician}),
     kPart},
    {"watchTerminal", "关注终端离线", "Hear when a terminal goes offline",
     staff({support, technician}), kPart},
    {"unwatchTerminal", "取消关注终端", "Hear no more of a terminal", staff({support, technician}),
     kPart},
    {"getTerminalScreens", "查看终端屏幕", "See what terminals show", staff({support}), kPart},
    {"askForScreen", "请求终端屏幕", "Ask a terminal for its screen", staff({support}), kPart},
    {"listOffices", "查看代理 Office", "See agencies' offices", staff({support, auditor}), kPart},
    {"putOffice", "编辑代理 Office", "Open and change offices", staff(), kPart},
    {"listOfficeUsers", "查看 Office 授权", "See who works for an office",
     staff({support, auditor}), kPart},
    {"grantOffice", "授权 Office", "Let users work for an office", staff(), kPart},
    {"takeOffice", "收回 Office 授权", "Take an office from a user", staff(), kPart},
    {"listMembers", "查看代理用户", "See agencies' users", staff({support, finance, auditor}),
     kPart},
    {"putMember", "管理代理用户", "Admit and change users", staff(), kPart},
    {"listMemberKeys", "查看用户的接口密钥", "See users' API keys", staff({support, auditor}),
     kPart},
    {"addMemberKey", "为用户创建接口密钥", "Make API keys for users", staff(), kPart},
    {"changeMemberKey", "修改用户的接口密钥", "Change users' API keys", staff(), kPart},
    {"dropMemberKey", "删除用户的接口密钥", "Drop users' API keys", staff(), kPart},
    {"renewMemberSecret", "更换用户接口密钥的密文", "Renew the secrets of users' API keys", staff(),
     kPart},
    {"changeFunds", "充值和扣款", "Recharge and deduct", staff({finance}), kPart},
    {"listMemberFunds", "查看充值和扣款", "See recharges and deductions", staff({finance, auditor}),
     kPart},
    {"listMemberEntries", "查看用户账目", "See users' entries", staff({finance, auditor}), kPart},
    {"listMemberDays", "查看用户每日余额", "See users' balances", staff({finance, auditor}), kPart},
    {"listMemberCalls", "查看接口调用日志", "See what programs of users asked",
     staff({support, auditor}), kPart},
    {"listPrices", "查看任务价格", "See what tasks cost", staff({finance, auditor}), kPart},
    {"addPrice", "添加任务价格", "Set what tasks cost", staff({finance}), kPart},
    {"changePrice", "修改任务价格", "Change what tasks cost", staff({finance}), kPart},
    {"dropPrice", "删除任务价格", "Drop prices of tasks", staff({finance}), kPart},
    {"listAgencySettings", "查看代理设置", "See agencies' settings", staff({auditor, technician}),
     kPart},
    {"setAgencySetting", "修改代理设置", "Change agencies' settings", staff({technician}), kPart},
    {"clearAgencySetting", "恢复代理默认设置", "Clear agencies' settings", staff({technician}),
     kPart},
    {"listMemberCallbacks", "查看用户的回调", "See users' callbacks", staff({support, auditor}),
     kPart},
    {"getMemberCallback", "查看用户的回调详情", "See a user's callback", staff({support, auditor}),
     kPart},
    {"replayMemberCallback", "重新发送用户的回调", "Send a user's callback again", staff({support}),
     kPart},
    {"replayMemberCallbacks", "重新发送用户一段时间内的回调",
     "Send a user's callbacks of a time again", staff({support}), kPart},
    {"getAgencyStatistics", "查看代理统计", "See sums over tasks", staff({finance, auditor}),
     kPart},
    {"exportAgencyTable", "导出代理任务和账目", "Take what one sees of agencies as a file",
     staff({support, finance, auditor}), kPart},
    {"watchAgencyTasks", "实时接收代理动态", "Hear of news about tasks and terminals",
     staff({support, auditor, technician}), kPart},
    // Who may do what.
    {"listRoles", "查看角色", "See the roles", staff({auditor}), kPart},
    {"putRole", "编辑角色", "Make and change roles", staff()},
    {"deleteRole", "删除角色", "Remove roles", staff()},
    {"listGrants", "查看员工权限", "See who has which role", staff({auditor}), kPart},
    {"giveRole", "授予角色", "Give somebody a role", staff(), kPart},
    {"takeRole", "收回角色", "Take a role away", staff(), kPart},
    {"listClients", "查看接口客户端", "See the API clients", staff({auditor})},
    {"putClient", "创建接口客户端和密钥", "Make API clients and secrets", staff()},
    {"deleteClient", "删除接口客户端", "Remove API clients", staff()},
});
static_assert(kTable.size() <= permission_set{}.size());

}  // namespace

std::span<permission_row const> permission_table() {
  return kTable;
}

std::optional<permission> permission_named(std::string_view name) {
  auto const at = std::ranges::find(kTable, name, &permission_row::name);
  return at == kTable.end() ? std::nullopt
                            : std::optional{static_cast<permission>(at - kTable.begin())};
}

permission permission_of(std::string_view operation) {
  auto const found = permission_named(operation);
  CHECK(found);
  return *found;
}

permission_row const& row_of(permission p) {
  return kTable.at(std::to_underlying(p));
}

permission_set permissions_of(standard_role whose) {
  auto out = permission_set{};
  for (auto i = std::size_t{0}; i < kTable.size(); ++i) {
    out[i] = (kTable[i].roles >> std::to_underlying(whose) & 1U) != 0;
  }
  return out;
}

}  // namespace chepiao
