#include "planning/catalog_versions/selling_setting_table.h"

#include <chrono>
#include <type_traits>

#include "platform/base/presale.h"

namespace chepiao {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

// The member of whichever of the two structures has it.
template <auto Member, typename Sale, typename Changes>
constexpr auto& setting_member(Sale& sale, Changes& changes) {
  if constexpr (std::is_invocable_v<decltype(Member), Sale&>) {
    return sale.*Member;
  } else {
    return changes.*Member;
  }
}

// A number or an enum.
template <auto Member>
constexpr auto kPlainField =
    setting_field{[](sale_limits const& sale, change_rules const& changes) {
                    return static_cast<int>(setting_member<Member>(sale, changes));
                  },
                  [](sale_limits& sale, change_rules& changes, int value) {
                    auto& member = setting_member<Member>(sale, changes);
                    member = static_cast<std::remove_reference_t<decltype(member)>>(value);
                  }};

template <auto Member, typename Unit>
constexpr auto kTimeField =
    setting_field{[](sale_limits const& sale, change_rules const& changes) {
                    return static_cast<int>(setting_member<Member>(sale, changes) / Unit{1});
                  },
                  [](sale_limits& sale, change_rules& changes, int value) {
                    setting_member<Member>(sale, changes) = Unit{value};
                  }};

constexpr auto kMinutesPerDay = 24 * 60;

constexpr auto kSellingSettings = std::to_array<selling_setting>({
    {.name = "hold-seconds",
     .group = "sales",
     .flag = {flag_section::limits, 1, "how long seats are held for payment"},
     .field = kTimeField<&sale_limits::hold_time, seconds>,
     .min = 1,
     .max = 86'400,
     .unit = "seconds",
     .title = {"Time to pay", "支付时限"},
     .help = {"Seats are held this long. An order that is still unpaid then expires.",
              "下单后席位保留的时间，超时未支付的订单自动失效。"}},
    {.name = "presale-days",
     .group = "sales",
     .flag = {flag_section::limits, 2, "number of days on sale, including today"},
     .field = kPlainField<&sale_limits::presale_days>,
     .min = 1,
     .max = kPresaleDaysMax,
     .unit = "days",
     .title = {"Days on sale", "预售期"},
     .help = {"How far ahead tickets are sold, counting today.", "可提前购票的天数，含当天。"}},
    {.name = "web-sales-end-minutes",
     .group = "sales",
     .field = kTimeField<&sale_limits::web_cut_off, minutes>,
     .min = 0,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"End of online sales", "网上停售时间"},
     .help = {"The shop stops selling and changing tickets this long before departure. Clerks, "
              "agencies and drivers go on selling.",
              "售票网站在发车前这么长时间停止售票和改签；窗口、代理和司机不受影响。"}},
    {.name = "passengers-per-order",
     .group = "sales",
     .flag = {flag_section::limits, 3, "maximum number of passengers in one order"},
     .field = kPlainField<&sale_limits::passengers_per_order_max>,
     .min = 1,
     .max = 64,
     .title = {"Passengers per order", "每单乘车人数"},
     .help = {"The maximum number of passengers in one order.", "一个订单最多可包含的乘车人数。"}},
    {.name = "standing-percent",
     .group = "sales",
     .flag = {flag_section::limits, 10,
              "limit on standing tickets, as a percentage of a class's seats; caps the "
              "timetable's figure"},
     .field = kPlainField<&sale_limits::standing_percent_max>,
     .min = 0,
     .max = 100,
     .unit = "percent",
     .title = {"Limit on standing places", "无座票上限"},
     .help = {"As a share of the seats of a class. It caps the share that each class allows.",
              "占该席别座位数的比例，各席别自己的无座比例不会超过此值。"}},
    {.name = "identity-documents",
     .group = "sales",
     .field = kPlainField<&sale_limits::identity_documents>,
     .title = {"Identity documents", "身份证件"},
     .help = {"If optional, adults and children need only a name. Students and disabled veterans "
              "always need a document.",
              "选填时，成人和儿童只需填写姓名；学生和残疾军人仍须填写证件。"},
     .choices = {{{"required", {"Required", "必填"}}, {"optional", {"Optional", "选填"}}}}},
    {.name = "counter-names",
     .group = "sales",
     .field = kPlainField<&sale_limits::counter_names>,
     .title = {"Names at the counter", "窗口售票姓名"},
     .help = {"If optional, clerks can sell a ticket without a name or document. The shop always "
              "asks for names.",
              "选填时，窗口可出售不填姓名和证件的车票；售票网站始终要求填写姓名。"},
     .choices = {{{"required", {"Required", "必填"}}, {"optional", {"Optional", "选填"}}}}},
    {.name = "name-changes",
     .group = "sales",
     .field = kPlainField<&sale_limits::name_changes>,
     .title = {"Changing names", "修改姓名"},
     .help = {"If buyers may, a group can book first and give its names later. Tickets without an "
              "identity document can then be passed on to others.",
              "允许购票人修改时，团体可先订票后补填姓名；未填写证件的车票因此可以转给他人。"},
     .choices = {{{"staff", {"Only staff", "仅限员工"}},
                  {"buyer", {"Buyers too", "购票人也可修改"}}}}},
    {.name = "name-change-hours",
     .group = "sales",
     .field = kTimeField<&sale_limits::name_change_cut_off, hours>,
     .min = 0,
     .max = 720,
     .unit = "hours",
     .title = {"Deadline for names", "修改姓名的截止时间"},
     .help = {"Buyers can change a name until this long before that passenger's first departure.",
              "购票人须在该乘客首程出发前至少这么长时间修改姓名。"}},
    {.name = "boarding-passes",
     .group = "sales",
     .field = kPlainField<&sale_limits::boarding_passes>,
     .title = {"One boarding pass for a party", "同行人共用乘车凭证"},
     .help = {"Buyers get one barcode and page for each journey, unless identity documents are "
              "required. Gates of other makers must be able to read it.",
              "每段行程只有一个条码、一页凭证；证件必填时不适用。第三方闸机须能识别该条码。"},
     .choices = {{{"off", {"Off", "关闭"}}, {"on", {"On", "开启"}}}}},
    {.name = "reminder-hours",
     .group = "sales",
     .field = kTimeField<&sale_limits::reminder, hours>,
     .min = 0,
     .max = 168,
     .unit = "hours",
     .title = {"Reminder before departure", "出发前提醒"},
     .help = {"Buyers get a message this long before each journey, with its stop and tickets. 0 "
              "sends none.",
              "在每段行程出发前这么长时间向购票人发送上车地点和车票。0 表示不发送。"}},
    {.name = "void-minutes",
     .group = "sales",
     .field = kTimeField<&sale_limits::void_window, minutes>,
     .min = 0,
     .max = 120,
     .unit = "minutes",
     .title = {"Time to void a sale", "作废时限"},
     .help = {"Staff can undo their own sale for this long, without a fee. 0 turns voids off.",
              "售出后此时间内，经手人可免费作废该订单。0 表示不允许作废。"}},
    {.name = "documents",
     .group = "sales",
     .flag = {flag_section::limits, 8,
              "one-journey: an ID document cannot hold overlapping journeys; any: no restriction"},
     .field = kPlainField<&sale_limits::documents>,
     .title = {"Overlapping journeys", "行程冲突"},
     .help = {"Whether one identity document may have tickets whose times overlap.",
              "同一证件能否购买乘车时间重叠的车票。"},
     .choices = {{{"one-journey", {"Refused", "不允许"}}, {"any", {"Allowed", "允许"}}}}},
    {.name = "children",
     .group = "sales",
     .flag = {flag_section::limits, 9,
              "whether children must be accompanied by an adult or may travel alone"},
     .field = kPlainField<&sale_limits::children>,
     .title = {"Children", "儿童乘车"},
     .help = {"An accompanying adult travels in the same class, and at least as far.",
              "同行成人须乘坐同一席别，且行程覆盖儿童的行程。"},
     .choices = {{{"accompanied", {"Must travel with an adult", "须有成人同行"}},
                  {"alone", {"May travel alone", "可单独乘车"}}}}},
    {.name = "child-age-limit",
     .group = "sales",
     .field = kPlainField<&sale_limits::child_age_limit>,
     .min = 1,
     .max = 18,
     .title = {"Age limit for child tickets", "儿童票年龄界限"},
     .help = {"Child tickets are for those under this age, unless the passenger type has its own.",
              "未满此周岁可购儿童票，票种另设最大年龄的除外。"}},
    {.name = "lap-age-limit",
     .group = "sales",
     .field = kPlainField<&sale_limits::lap_age_limit>,
     .min = 1,
     .max = 18,
     .title = {"Age limit on a lap", "免费儿童年龄界限"},
     .help = {"Children under this age travel free without a seat, one for each adult.",
              "未满此周岁且不单独占座的儿童免费，每位成人限带一名。"}},
    {.name = "student-trips-per-year",
     .group = "sales",
     .field = kPlainField<&sale_limits::student_trips_per_year>,
     .min = 0,
     .max = 1000,
     .title = {"Student trips per year", "学生票每年次数"},
     .help = {"Trips at the student fare from October to September, unless the passenger type has "
              "its own limit. 0 means no limit.",
              "每年 10 月至次年 9 月可购学生票的次数，票种另有设置的除外。0 表示不限。"}},
    {.name = "vouchers",
     .group = "sales",
     .field = kPlainField<&sale_limits::vouchers>,
     .title = {"Vouchers", "代金券"},
     .help = {"The shop takes vouchers and offers refunds as credit. It also does if a gift "
              "card is among the products.",
              "售票网站接受代金券，并可将退款转为代金券。产品中设有礼品卡时，无需开启也会如此。"},
     .choices = {{{"off", {"Off", "关闭"}}, {"on", {"On", "开启"}}}}},

    {.name = "guest-checkout",
     .group = "accounts",
     .field = kPlainField<&sale_limits::guest_checkout>,
     .title = {"Guest checkout", "免注册购票"},
     .help = {"People can buy with only an email address, and open the order by a link in the "
              "confirmation. It needs a mail server.",
              "旅客只需填写邮箱即可购票，并通过确认邮件中的链接查看订单。须先配置邮件服务器。"},
     .choices = {{{"off", {"Off", "关闭"}}, {"on", {"On", "开启"}}}}},
    {.name = "unpaid-orders-per-account",
     .group = "accounts",
     .flag = {flag_section::limits, 4, "maximum number of unpaid orders per account"},
     .field = kPlainField<&sale_limits::unpaid_orders_per_account_max>,
     .min = 1,
     .max = 1'000'000,
     .title = {"Unpaid orders", "未支付订单数"},
     .help = {"How many unpaid orders an account may have at once.",
              "每个账号可同时持有的未支付订单数。"}},
    {.name = "open-orders-per-account",
     .group = "accounts",
     .flag = {flag_section::limits, 5, "maximum number of held or ticketed orders per account"},
     .field = kPlainField<&sale_limits::open_orders_per_account_max>,
     .min = 1,
     .max = 1'000'000'000,
     .title = {"Open orders", "未完成订单数"},
     .help = {"How many held or ticketed orders an account may have at once.",
              "每个账号可同时持有的待支付和已出票订单数。"}},
    {.name = "cancellations-per-day",
     .group = "accounts",
     .flag = {flag_section::limits, 6, "cancellations allowed per account per day; 0 for no limit"},
     .field = kPlainField<&sale_limits::cancellations_per_day_max>,
     .min = 0,
     .max = 1'000'000,
     .title = {"Cancellations per day", "每日取消次数"},
     .help = {"After this many cancelled orders, an account cannot order again that day. 0 means "
              "no limit.",
              "取消订单达到此次数后，该账号当天不能再下单。0 表示不限。"}},
    {.name = "unpaid",
     .group = "accounts",
     .flag = {flag_section::limits, 7,
              "counted: an order that expires unpaid counts as a cancellation"},
     .field = kPlainField<&sale_limits::unpaid>,
     .title = {"Expired orders", "超时未支付的订单"},
     .help = {"Whether an order that was not paid in time counts as a cancellation.",
              "超时未支付是否计入取消次数。"},
     .choices = {{{"forgiven", {"Do not count", "不计入"}},
                  {"counted", {"Count as cancellations", "计入取消次数"}}}}},

    {.name = "change-minutes",
     .group = "connections",
     .flag = {flag_section::connections, 1, "minimum connection time within a station"},
     .field = kTimeField<&change_rules::at_station, minutes>,
     .min = 0,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"Transfer time at a station", "同站换乘时间"},
     .help = {"The minimum time between two services, unless the station has its own.",
              "同站换乘所需的最短时间，车站另有设置的除外。"}},
    {.name = "city-change-minutes",
     .group = "connections",
     .flag = {flag_section::connections, 2,
              "minimum connection time between two stations in a city"},
     .field = kTimeField<&change_rules::between_stations, minutes>,
     .min = 0,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"Transfer time within a city", "同城换乘时间"},
     .help = {"The minimum time between services at two stations of one city.",
              "在同一城市的两个车站之间换乘所需的最短时间。"}},
    {.name = "change-wait-hours",
     .group = "connections",
     .flag = {flag_section::connections, 3, "maximum wait between two services of a journey"},
     .field = kTimeField<&change_rules::wait_max, hours>,
     .min = 1,
     .max = 48,
     .unit = "hours",
     .title = {"Longest wait", "最长换乘等待"},
     .help = {"Journeys with a longer wait between two services are not offered.",
              "等待时间超过此值的中转方案不予显示。"}},

    {.name = "fee-free-shift-minutes",
     .group = "disruptions",
     .field = kTimeField<&sale_limits::fee_free_shift, minutes>,
     .min = 1,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"Free refund after a timetable change", "时刻调整免费退改"},
     .help = {"A ticket whose scheduled times move this far is refunded or changed without a fee.",
              "图定时刻变动达到此时长的车票可免费退票或改签。"}},
    {.name = "fee-free-delay-minutes",
     .group = "disruptions",
     .field = kTimeField<&sale_limits::fee_free_delay, minutes>,
     .min = 1,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"Free refund after a delay", "晚点免费退改"},
     .help = {"A ticket whose service is this late is refunded or changed without a fee.",
              "晚点达到此时长的车票可免费退票或改签。"}},
    {.name = "delay-notice-minutes",
     .group = "disruptions",
     .field = kTimeField<&sale_limits::delay_notice, minutes>,
     .min = 1,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"Delay notices", "晚点通知"},
     .help = {"Passengers are notified of delays of at least this length.",
              "晚点达到此时长时通知旅客。"}},
    {.name = "connection-minutes",
     .group = "disruptions",
     .field = kTimeField<&sale_limits::connection_min, minutes>,
     .min = 0,
     .max = kMinutesPerDay,
     .unit = "minutes",
     .title = {"Missed connections", "接续中断"},
     .help = {"With less time left to change, a connection counts as missed.",
              "剩余换乘时间少于此值时，视为无法接续。"}},
});

}  // namespace

std::span<selling_setting const> selling_setting_table() {
  return kSellingSettings;
}

}  // namespace chepiao
