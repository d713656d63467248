#include "agency/service/disruption_message.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/json.hpp>

#include "platform/base/enum_table.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/text/amount_text.h"
#include "sales/event/tender_names.h"

namespace chepiao::agency {
namespace {

struct disruption_words {
  disruption_kind kind;
  std::string_view name;
  std::string_view zh;
  std::string_view en;
};

constexpr auto kDisruptionWords = std::to_array<disruption_words>({
    {disruption_kind::moved, "moved", "已改乘其他车次", "moved to another train"},
    {disruption_kind::refunded, "refunded", "已由运营方退票", "refunded by the operator"},
    {disruption_kind::hold_ended, "hold_ended", "座位已释放", "seats released"},
    {disruption_kind::waitlist_granted, "waitlist_granted", "候补成功", "waitlist confirmed"},
    {disruption_kind::waitlist_ended, "waitlist_ended", "候补未成功",
     "waitlist ended without seats"},
    {disruption_kind::reseated, "reseated", "座位已调整", "seats changed"},
    {disruption_kind::refunded_by_staff, "refunded_by_staff", "已由工作人员退票",
     "refunded by staff"},
    {disruption_kind::schedule_changed, "schedule_changed", "时刻、车次或座位已调整",
     "schedule changed"},
    {disruption_kind::delayed, "delayed", "恢复正点", "on time again"},
    {disruption_kind::platform_changed, "platform_changed", "站台已变更", "platform changed"},
    {disruption_kind::connection_missed, "connection_missed", "预计赶不上接续车次",
     "connection will be missed"},
    {disruption_kind::not_running, "not_running", "停运或取消停靠", "train or stop cancelled"},
    {disruption_kind::running_again, "running_again", "恢复运行", "running again"},
    {disruption_kind::compensation_due, "compensation_due", "可获得晚点赔偿",
     "delay compensation due"},
    {disruption_kind::compensation_paid, "compensation_paid", "晚点赔偿已支付",
     "delay compensation paid"},
    {disruption_kind::changed_by_staff, "changed_by_staff", "已由工作人员改签", "changed by staff"},
    {disruption_kind::name_corrected, "name_corrected", "旅客姓名已由工作人员更正",
     "a passenger's name corrected by staff"},
    {disruption_kind::refunded_by_passenger, "refunded_by_passenger", "旅客已自行退票",
     "refunded by the passenger"},
    {disruption_kind::changed_by_passenger, "changed_by_passenger", "旅客已自行改签",
     "changed by the passenger"},
    {disruption_kind::cancelled, "cancelled", "出票前已被取消", "cancelled before ticketing"},
    {disruption_kind::paid_at_counter, "paid_at_counter", "已在窗口付款出票",
     "paid and ticketed at the counter"},
    {disruption_kind::fee_returned, "fee_returned", "退改签费已退还", "fee returned"},
});
static_assert(covers_enum(kDisruptionWords, &disruption_words::kind));

constexpr auto kPartyStatusNames =
    std::to_array<std::string_view>({"ticketed", "held", "waitlisted", "ended"});
constexpr auto kTrainsInTitleMax = std::size_t{3};

// Only the tickets of release 0.1.0 lack a route.
bool has_route(party_leg const& leg) {
  return !leg.route.current().numbers.empty();
}

enum class refund_target : std::uint8_t { agency, counter, voucher, payer };
constexpr auto kRefundTargetNames =
    std::to_array<std::string_view>({"agency", "counter", "voucher", "payer"});

// Only an office's booking account has a balance that can pay for a PNR.
refund_target refund_target_of(funding_source const& source, bool is_pnr) {
  if (source.is_tender(kAgencyFundsCode) || (is_pnr && source.method == payment_method::balance)) {
    return refund_target::agency;
  }
  if (source.method == payment_method::counter) return refund_target::counter;
  return source.method == payment_method::voucher ? refund_target::voucher : refund_target::payer;
}

minor_units refunded_to(disruption_report const& report, refund_target target, bool is_pnr) {
  auto sum = minor_units{};
  for (auto const& each : report.refunded_to) {
    if (refund_target_of(each.source, is_pnr) == target) sum += each.amount;
  }
  return sum;
}

// "2026-11-25 08:00"
std::string stop_time_text(leg_end const& end, seconds shift = {}) {
  return to_rfc3339(end.at + shift, end.utc_offset).substr(0, 16).replace(10, 1, " ");
}

std::string travel_date(leg_facts const& leg) {
  return stop_time_text(leg.from).substr(0, 10);
}

// The date is left out where it is that of the departure.
std::string time_in_leg(leg_facts const& leg, leg_end const& end, seconds shift = {}) {
  auto const full = stop_time_text(end, shift);
  return full.starts_with(travel_date(leg)) ? full.substr(11) : full;
}

bool is_exchange(disruption_kind kind) {
  return kind == disruption_kind::moved || kind == disruption_kind::changed_by_staff ||
         kind == disruption_kind::changed_by_passenger;
}

// Numbers stand for the names, which could not be erased from a stored message.
std::vector<std::size_t> passenger_numbers(disruption_report const& report, sale_name const& sale) {
  auto out = std::vector<std::size_t>{};
  for (auto i = std::size_t{0}; i < sale.passengers.size(); ++i) {
    if (std::ranges::count(report.passengers, sale.passengers[i]) > 0) out.push_back(i + 1);
  }
  return out;
}

// The most by which a retiming or an exchange has brought a departure forward.
seconds earlier_by(disruption_report const& report) {
  auto most = seconds{0};
  auto const compare = [&](leg_facts const& before, leg_facts const& now) {
    most = std::max(most, std::chrono::duration_cast<seconds>(before.from.at - now.from.at));
  };
  for (auto const& old : report.affected) {
    auto const& runs = old.route.current();
    if (report.event.kind == disruption_kind::schedule_changed) compare(old.route.sold, runs);
    auto const successor = std::ranges::find_if(report.legs, [&](party_leg const& each) {
      return each.route.current().from.station.code == runs.from.station.code;
    });
    if (is_exchange(report.event.kind) && has_route(old) && successor != report.legs.end()) {
      compare(runs, successor->route.current());
    }
  }
  return most;
}

// One message in one language.
class disruption_writer {
 public:
  disruption_writer(disruption_report const& report, language speaks, bool is_pnr)
      : report_{report}, speaks_{speaks}, is_pnr_{is_pnr} {}

  std::string title(std::string const& reference) const {
    auto what = headline();
    if (auto const by = earlier_by(report_); by > seconds{0}) {
      what += say("，提前 {}出发", ", leaves {} earlier", local_duration(by, speaks_));
    }
    auto const sale = fmt::format("{} {}", is_pnr_ ? "PNR" : say("订单", "Booking"), reference);
    auto const trains = train_list(report_.affected, kTrainsInTitleMax);
    return trains.empty() ? say("{}：{}", "{}: {}", sale, what)
                          : say("{}：{} {}", "{}, {}: {}", sale, trains, what);
  }

  std::string text(std::vector<std::size_t> const& passengers) const {
    auto lines = std::vector<std::string>{};
    if (!report_.ticket_numbers.empty()) {
      lines.push_back(say("涉及票号：{}", "Tickets concerned: {}",
                          fmt::to_string(fmt::join(report_.ticket_numbers, say("、", ", ")))));
    } else if (!passengers.empty()) {
      lines.push_back(say("涉及原订单的第 {} 位旅客。",
                          passengers.size() == 1
                              ? "This concerns passenger {} of the original booking."
                              : "This concerns passengers {} of the original booking.",
                          fmt::to_string(fmt::join(passengers, say("、", ", ")))));
    }
    if (report_.event.amount > minor_units{}) lines.push_back(amount_line());
    if (!report_.refunded_to.empty()) add_refund_lines(lines);
    if (report_.paid > minor_units{}) {
      lines.push_back(say("改签已补款 {}。", "{} was paid for the change.",
                          local_money(report_.paid, report_.money, speaks_)));
    }
    for (auto const& leg : report_.affected) {
      if (is_exchange(report_.event.kind) && has_route(leg)) {
        lines.push_back(say("原车次：{}", "Before: {}", ride_text(leg.route.current())));
      } else if (report_.event.kind == disruption_kind::schedule_changed && leg.route.changed) {
        lines.push_back(say("购票时：{}", "Sold as: {}", ride_text(leg.route.sold)));
      }
    }
    // A returned fee changes no ticket.
    if (report_.event.kind != disruption_kind::fee_returned) add_state_lines(lines);
    return fmt::to_string(fmt::join(lines, "\n"));
  }

 private:
  std::string say(std::string_view zh, std::string_view en, auto const&... values) const {
    return fmt::format(fmt::runtime(speaks_ == language::zh ? zh : en), values...);
  }

  std::string train_list(std::vector<party_leg> const& legs, std::size_t most) const {
    auto trains = std::vector<std::string>{};
    for (auto const& leg : legs) {
      if (!has_route(leg) || trains.size() == most) continue;
      auto const& runs = leg.route.current();
      trains.push_back(say("{1} {0}", "{0} on {1}", train_title(runs.numbers), travel_date(runs)));
    }
    return trains.empty() ? std::string{} : local_list(trains, speaks_);
  }

  void add_state_lines(std::vector<std::string>& lines) const {
    lines.push_back(status_line());
    for (auto const& leg : report_.legs) {
      if (has_route(leg)) lines.push_back(leg_line(leg));
    }
    if (auto const trains = train_list(report_.fee_free, report_.fee_free.size());
        !trains.empty()) {
      lines.push_back(say("{} 受影响的车票可免费退票或改签。",
                          "The affected tickets for {} can be refunded or changed without a fee.",
                          trains));
    }
  }

  void add_refund_lines(std::vector<std::string>& lines) const {
    auto const add = [&](refund_target target, std::string_view zh, std::string_view en) {
      if (auto const sum = refunded_to(report_, target, is_pnr_); sum > minor_units{}) {
        lines.push_back(say(zh, en, local_money(sum, report_.money, speaks_)));
      }
    };
    add(refund_target::agency, "{} 已退入付款的代理账户。",
        "{} was credited to the agency account that paid.");
    add(refund_target::counter, "{} 由付款人到窗口领取。",
        "{} is due at the counter to whoever paid there.");
    add(refund_target::voucher, "{} 已退回付款所用的代金券。",
        "{} went back to the voucher that paid.");
    add(refund_target::payer, "{} 按原支付方式退回。", "{} goes back the way it was paid.");
  }

  std::string headline() const {
    auto const& event = report_.event;
    if (event.kind == disruption_kind::delayed && event.delay != seconds{0}) {
      auto const by = local_duration(std::chrono::abs(event.delay), speaks_);
      return event.delay > seconds{0} ? say("晚点 {}", "delayed by {}", by)
                                      : say("提前 {}", "early by {}", by);
    }
    auto const& words = enum_entry(kDisruptionWords, event.kind);
    auto const is_cancelled = [](party_leg const& leg) { return leg.route.status.cancelled; };
    auto const what = say(words.zh, words.en);
    return event.kind <= disruption_kind::hold_ended &&
                   std::ranges::any_of(report_.affected, is_cancelled)
               ? say("停运，{}", "cancelled, {}", what)
               : what;
  }

  std::string amount_line() const {
    auto const amount = local_money(report_.event.amount, report_.money, speaks_);
    switch (report_.event.kind) {
      case disruption_kind::compensation_due:
        return say("赔偿金额 {}，无需申领，最迟在该班次结束后退回付款方。",
                   "{} is due. It goes to whoever paid, without a claim, by the time that the "
                   "departure closes.",
                   amount);
      case disruption_kind::compensation_paid:
        return say("赔偿金额 {}。", "{} was paid.", amount);
      default:
        return report_.refunded_to.empty()
                   ? say("退款 {}，退回付款方。", "{} goes back to whoever paid.", amount)
                   : say("退款 {}。", "The refund is {}.", amount);
    }
  }

  std::string status_line() const {
    switch (report_.status) {
      case party_status::ticketed:
        return say("变动后的车票：", "Tickets after this:");
      case party_status::held:
        return say("变动后的订座（未出票）：", "Seats after this, not ticketed:");
      case party_status::waitlisted:
        return say("仍在候补中。", "It is still on the waitlist.");
      case party_status::ended:
        break;
    }
    return say("已没有有效的车票或座位。", "No valid ticket or seat is left.");
  }

  std::string stop_text(leg_end const& end, std::string const& time) const {
    auto const& station = end.station;
    auto const is_english = speaks_ != language::zh && !station.name_en.empty();
    return fmt::format("{} {}", is_english ? station.name_en : station.name, time);
  }

  std::string ride_text(leg_facts const& runs) const {
    return fmt::format("{} {} {} → {}", train_title(runs.numbers), travel_date(runs),
                       stop_text(runs.from, time_in_leg(runs, runs.from)),
                       stop_text(runs.to, time_in_leg(runs, runs.to)));
  }

  std::string leg_line(party_leg const& leg) const {
    auto const& runs = leg.route.current();
    auto const& status = leg.route.status;
    auto parts = std::vector{ride_text(runs)};
    if (status.cancelled) return say("{}，已停运", "{}, cancelled", parts.front());
    if (status.departure_shift() != seconds{0} || status.arrival_delay != seconds{0}) {
      parts.push_back(say("预计 {} 出发、{} 到达", "expected {} to {}",
                          time_in_leg(runs, runs.from, status.departure_shift()),
                          time_in_leg(runs, runs.to, status.arrival_delay)));
    }
    if (!status.departure_platform.empty()) {
      parts.push_back(say("{} 站台", "platform {}", status.departure_platform));
    }
    if (!status.arrival_platform.empty()) {
      parts.push_back(say("到达 {} 站台", "arrives at platform {}", status.arrival_platform));
    }
    if (!leg.seats.empty()) parts.push_back(say("座位 {}", "seat {}", fmt::join(leg.seats, " ")));
    return fmt::to_string(fmt::join(parts, say("，", ", ")));
  }

  disruption_report const& report_;
  language speaks_;
  bool is_pnr_;
};

boost::json::object stop_details(leg_end const& end, seconds shift, std::string const& platform) {
  return {{"station", end.station.code},
          {"time", to_rfc3339(end.at, end.utc_offset)},
          {"expected", to_rfc3339(end.at + shift, end.utc_offset)},
          {"platform", platform}};
}

boost::json::array leg_details(std::vector<party_leg> const& legs) {
  auto out = boost::json::array{};
  for (auto const& leg : legs) {
    if (!has_route(leg)) continue;
    auto const& runs = leg.route.current();
    auto const& status = leg.route.status;
    out.emplace_back(boost::json::object{
        {"train", train_title(runs.numbers)},
        {"date", travel_date(runs)},
        {"from", stop_details(runs.from, status.departure_shift(), status.departure_platform)},
        {"to", stop_details(runs.to, status.arrival_delay, status.arrival_platform)},
        {"cancelled", status.cancelled},
        {"seats", boost::json::array(leg.seats.begin(), leg.seats.end())}});
  }
  return out;
}

boost::json::object refund_details(disruption_report const& report, bool is_pnr) {
  auto out = boost::json::object{};
  for (auto i = std::size_t{0}; i < kRefundTargetNames.size(); ++i) {
    out[kRefundTargetNames.at(i)] =
        amount_text(refunded_to(report, static_cast<refund_target>(i), is_pnr), report.money);
  }
  return out;
}

boost::json::object disruption_details(disruption_report const& report, sale_name const& sale) {
  auto const& event = report.event;
  auto out = boost::json::object{{"event", enum_entry(kDisruptionWords, event.kind).name},
                                 {"bookingReference", to_text(reference_of(sale.booking))},
                                 {"occurredAt", to_rfc3339_utc(event.at)},
                                 {"affected", leg_details(report.affected)},
                                 {"bookingStatus", enum_entry(kPartyStatusNames, report.status)},
                                 {"legs", leg_details(report.legs)},
                                 {"feeFree", !report.fee_free.empty()}};
  out["bookingId"] = to_text(sale.booking);
  if (sale.pnr) out["pnr"] = sale.pnr->text();
  if (sale.office) out["officeNo"] = sale.office->text();
  if (auto const numbers = passenger_numbers(report, sale); !numbers.empty()) {
    out["passengers"] = boost::json::array(numbers.begin(), numbers.end());
  }
  if (auto const& tickets = report.ticket_numbers; !tickets.empty()) {
    out["ticketNos"] = boost::json::array(tickets.begin(), tickets.end());
  }
  if (!report.refunded_to.empty()) out["refundedTo"] = refund_details(report, sale.pnr.has_value());
  if (event.kind == disruption_kind::delayed) {
    out["delayMinutes"] = std::chrono::ceil<std::chrono::minutes>(event.delay).count();
  }
  if (auto const by = earlier_by(report); by > seconds{0}) {
    out["earlierMinutes"] = std::chrono::ceil<std::chrono::minutes>(by).count();
  }
  if (event.amount > minor_units{}) out["amount"] = amount_text(event.amount, report.money);
  if (report.paid > minor_units{}) out["paid"] = amount_text(report.paid, report.money);
  if (event.amount + report.paid > minor_units{}) out["currency"] = report.money.text();
  return out;
}

}  // namespace

bureau::disruption_row disruption_message(disruption_report const& report, sale_name const& sale) {
  auto const is_pnr = sale.pnr.has_value();
  auto const reference =
      is_pnr ? std::string{sale.pnr->text()} : to_text(reference_of(sale.booking));
  auto const chinese = disruption_writer{report, language::zh, is_pnr};
  auto const english = disruption_writer{report, language::en, is_pnr};
  auto const passengers = passenger_numbers(report, sale);
  return {.reference = reference,
          .is_pnr = is_pnr,
          .at = report.event.at,
          .details = boost::json::serialize(disruption_details(report, sale)),
          .title_zh = chinese.title(reference),
          .text_zh = chinese.text(passengers),
          .title_en = english.title(reference),
          .text_en = english.text(passengers)};
}

std::string queue_detail(disruption_report const& report) {
  constexpr auto kTicketsShownMax = std::size_t{4};
  auto out = std::string{};
  if (auto const amount = report.event.amount; amount > minor_units{}) {
    out = fmt::format("  {} {}", report.money.text(), amount_text(amount, report.money));
    auto const credited = refunded_to(report, refund_target::agency, true);
    if (!report.refunded_to.empty() && credited != amount) {
      out += fmt::format(" ({} TO AGENCY)", amount_text(credited, report.money));
    }
  }
  auto const all = std::span{report.ticket_numbers};
  if (all.empty()) return out;
  auto const shown = all.first(std::min(all.size(), kTicketsShownMax));
  out += fmt::format("  TN {}", fmt::join(shown, " "));
  if (shown.size() < all.size()) out += fmt::format(" +{}", all.size() - shown.size());
  return out;
}

boost::json::object disruption_body(bureau::disruption_row const& row) {
  auto out = boost::json::object{{"type", "disruption"},
                                 {"disruptionId", std::to_string(row.id)},
                                 {"superseded", row.is_superseded},
                                 {"msg", row.title_zh}};
  auto const details = boost::json::parse(row.details);
  out.insert(details.as_object().begin(), details.as_object().end());
  return out;
}

}  // namespace chepiao::agency
