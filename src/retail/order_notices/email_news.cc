#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "retail/order_notices/email_draft.h"
#include "retail/order_notices/order_words.h"

namespace chepiao::booking_mail {
namespace {

headline ticket_headline(draft const& d, order_news const& news) {
  if (news.is_copy) {
    return {
        d.say("您的车票", "Your tickets"),
        d.say("以下是订单 {} 的当前行程。", "Here is booking {} as it stands now.", d.reference())};
  }
  auto const& change = d.update.order(news.order).replaces;
  if (change && change->keeps_places) {
    return {d.say("附加服务已变更", "Your extras have changed"),
            d.say("订单 {} 的附加服务已变更，车次和座位不变。原车票的条码已失效，请使用新车票：",
                  "The extras in booking {} have changed. Your journey and seats are the same, but "
                  "the old barcodes no longer work. Please use your new tickets for:",
                  d.reference())};
  }
  if (change) {
    return {d.say("改签成功", "Your new tickets"),
            d.say("订单 {} 已改签，预订号不变。新车票为：",
                  "Booking {} has been changed, and keeps its reference. Your new tickets are for:",
                  d.reference())};
  }
  return {d.say("出票成功", "Your tickets"),
          d.say("感谢您使用{}，订单 {} 已出票：",
                "Thank you for booking with {}. Booking {} is confirmed.", d.schedule.name,
                d.reference())};
}

headline waitlist_headline(draft const& d, order_news const& news) {
  if (news.kind == letter_kind::not_running) {
    return {d.say("候补车次停运或不停靠", "Waitlisted train cancelled or not stopping"),
            d.say("很抱歉，订单 {} "
                  "候补的这趟车已停运，或不再停靠您的车站。您可以继续候补，也可以取消候补并取回全部"
                  "预付款。",
                  "We are sorry, but this train in waitlist request {} is cancelled, or no longer "
                  "stops at your stations. You can keep waiting, or cancel the request and get "
                  "your whole deposit back.",
                  d.reference())};
  }
  return {d.say("候补车次恢复运行", "Waitlisted train running again"),
          d.say("订单 {} 候补的这趟车已恢复运行，候补继续有效：",
                "This train is running after all, and waitlist request {} still stands:",
                d.reference())};
}

std::string cancellation_settlement(draft const& d) {
  auto lost = ticket_set{};
  for (auto const& news : d.update.news) {
    if (news.kind == letter_kind::train_cancelled) {
      add_to(lost, order_tickets{news.order, news.tickets});
    }
  }
  if (d.pass_rides_in(ticket_ids_in(lost)) == 0) {
    return d.say("车票已全额退票", "We have refunded its tickets in full");
  }
  return returned_by(d.update) == minor_units{}
             ? d.say("本次乘车已退回通票，不计次数", "The ride is back on your pass")
             : d.say(
                   "凭通票预订的乘车已退回通票，另付的款项已全额退还",
                   "The ride is back on your pass, and we have refunded all that you paid besides");
}

headline train_headline(draft const& d, order_news const& news) {
  auto const reference = d.reference();
  switch (news.kind) {
    case letter_kind::train_cancelled:
      return {d.say("车次停运", "Your train has been cancelled"),
              d.say("很抱歉，订单 {} 中的这趟车已停运或无法承运，{}：",
                    "We are sorry, but this train in booking {} is cancelled or can no longer "
                    "carry you. {}:",
                    reference, cancellation_settlement(d))};
    case letter_kind::order_moved:
      return {d.say("您的车次有变动", "Your train has changed"),
              d.say("很抱歉，订单 {} 的车次不能按原计划开行。您无需补付票款，我们已为您改签到：",
                    "We are sorry, but a train in booking {} cannot run as planned. At no extra "
                    "cost, we have rebooked you on:",
                    reference)};
    case letter_kind::train_delayed:
      return {d.say("列车正晚点提醒", "Delay update"),
              d.say("订单 {} 的列车预计时刻有更新。晚点时间可能缩短，请提前到站。",
                    "The expected times of a train in booking {} have changed. A late train may "
                    "make up time, so please get to the station early.",
                    reference)};
    case letter_kind::platform_changed:
      return {d.say("站台变更", "Platform change"),
              d.say("订单 {} 的列车站台有变更，请以车站显示屏为准。",
                    "The platform has changed for a train in booking {}. Please check the "
                    "departure boards at the station.",
                    reference)};
    case letter_kind::connection_missed:
      return {
          d.say("您可能赶不上换乘", "You are likely to miss your connection"),
          d.say("很抱歉，按目前的时刻，您将赶不上订单 {} 中的这趟列车：",
                "We are sorry, but based on current times you will miss this train in booking {}:",
                reference)};
    case letter_kind::not_running:
      return {d.say("车次停运或不停靠", "Cancelled or not stopping"),
              d.say("很抱歉，订单 {} "
                    "中的这趟车已停运，或不再停靠您的车站。{}如果恢复运行，我们会再通知您。",
                    "We are sorry, but this train in booking {} is cancelled, or no longer stops "
                    "at your stations. {}If it runs after all, "
                    "we will let you know.",
                    reference,
                    d.update.order(news.order).status == order_status::reserved
                        ? std::string{}
                        : d.say("车票尚未退票；", "Your tickets have not been refunded. "))};
    case letter_kind::running_again:
      return {d.say("车次恢复运行", "Running again"),
              d.say("订单 {} 中的这趟车已恢复运行，并停靠您的车站：",
                    "This train in booking {} is running after all, and stops at your stations:",
                    reference)};
    default:
      return {d.say("车次信息有调整", "Schedule change"),
              d.say("订单 {} 的车次时刻或座位有调整：",
                    "The times, train number or seats have changed in booking {}:", reference)};
  }
}

bool ends_only_pass_rides(booking_update const& update, order_news const& news) {
  auto const& tickets = update.order(news.order).tickets;
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    if ((news.tickets >> i & 1U) != 0 && !tickets[i].offer->pass) {
      return false;
    }
  }
  return true;
}

headline refund_headline(draft const& d, order_news const& news) {
  auto const amount = returned_by(d.update);
  if (amount == minor_units{} && ends_only_pass_rides(d.update, news)) {
    return {d.say("预订已取消", "Your reservation is cancelled"),
            d.say("订单 {} 的这些预订已取消，不再占用通票的次数：",
                  "These reservations in booking {} are cancelled, and no longer count against "
                  "your pass:",
                  d.reference())};
  }
  return {news.credit == voucher_id{}
              ? d.say("退票成功，退款 {}", "Your refund of {}", d.money(amount))
              : d.say("退票成功，{} 已存入代金券", "Your credit of {}", d.money(amount)),
          d.say("订单 {} 的退票已办理：",
                "We have processed your refund for booking {}:", d.reference())};
}

headline headline_for(draft const& d, order_news const& news) {
  auto const reference = d.reference();
  if (auto const& card = d.update.order(news.order).card;
      card && (news.kind == letter_kind::order_ticketed || news.is_refund())) {
    return card_headline(d, news, card->terms);
  }
  switch (news.kind) {
    case letter_kind::order_ticketed:
      return ticket_headline(d, news);
    case letter_kind::order_refunded:
      return refund_headline(d, news);
    case letter_kind::seats_found:
      return {
          d.say("候补成功", "Your waitlist booking is confirmed"),
          d.say("您的候补订单 {} 已兑现成功：",
                "Good news: seats have become available, and booking {} is confirmed.", reference)};
    case letter_kind::waitlist_ended:
      return {d.say("候补未能兑现", "Your waitlist request has ended"),
              news.is_disrupted
                  ? d.say("很抱歉，订单 {} 候补的车次已停运，候补已结束：",
                          "We are sorry, but waitlist request {} has ended because its train is "
                          "cancelled:",
                          reference)
                  : d.say("很抱歉，订单 {} 候补的车票未能兑现：",
                          "We are sorry, but no seats became available for waitlist request {}:",
                          reference)};
    case letter_kind::money_returned:
      return {
          d.say("款项 {} 将退回", "We are refunding your payment of {}", d.money(news.amount)),
          d.say("我们收到了您为订单 {} 支付的款项，但订单当时已关闭或已付清，这笔款项未用于出票。",
                "We received a payment for booking {} when it had already closed or been paid, "
                "so this payment bought no tickets.",
                reference)};
    case letter_kind::seats_held:
      return {d.say("已为您抢到座位，请尽快支付", "Pay now to keep your seats"),
              d.say("您的抢票任务已下单成功，预订号 {}：",
                    "Your watch job has found seats and reserved them as booking {}:", reference)};
    case letter_kind::waitlist_joined:
      return {d.say("请支付候补预付款", "Pay your deposit to join the waitlist"),
              d.say("您关注的行程暂无余票，抢票任务已提交候补订单 "
                    "{}，候补期间不再另行下单。如未兑现，预付款将全额退回。",
                    "The trains you are watching are sold out, so your watch job has made waitlist "
                    "request {}. It will book nothing else while you wait. If no seats become "
                    "available, we will refund the deposit in full.",
                    reference)};
    case letter_kind::order_link:
      return {d.say("您的订单链接", "Your booking link"),
              d.say("您申请重新发送订单 {} 的链接。如果不是您本人操作，请忽略此邮件。",
                    "You asked us to resend the link to booking {}. If you did not, you can safely "
                    "ignore this email.",
                    reference)};
    default:
      return news.tickets == 0 ? waitlist_headline(d, news) : train_headline(d, news);
  }
}

// The trains that the news of this kind is about, each once, by departure.
std::vector<ticket_route> trains_in(booking_update const& update, letter_kind kind) {
  auto out = std::vector<ticket_route>{};
  auto const add = [&](ticket_route const& route) {
    if (std::ranges::find(out, route.current(), &ticket_route::current) == out.end()) {
      out.push_back(route);
    }
  };
  for (auto const& news : update.news) {
    if (news.kind != kind || news.is_copy) {
      continue;
    }
    auto const& order = update.order(news.order);
    for (auto i = std::size_t{0}; i < order.routes.size(); ++i) {
      if ((news.tickets >> i & 1U) != 0) {
        add(order.routes[i]);
      }
    }
    if (order.tickets.empty() && order.waits_for && !order.waits_for->wishes.empty()) {
      add({.sold = waitlisted_leg(order.waits_for->wishes, news.departure)});
    }
  }
  std::ranges::stable_sort(out, {},
                           [](ticket_route const& each) { return each.current().from.at; });
  return out;
}

// Who the news of this kind is about on that train; empty if that is the whole party.
std::string only_for(draft const& d, letter_kind kind, leg_facts const& train) {
  auto people = std::vector<passenger_id>{};
  for (auto const& news : d.update.news) {
    auto const& order = d.update.order(news.order);
    for (auto i = std::size_t{0}; news.kind == kind && i < order.routes.size(); ++i) {
      auto const who = order.tickets.at(i).passenger;
      if ((news.tickets >> i & 1U) != 0 && order.routes[i].current() == train &&
          std::ranges::find(people, who) == people.end()) {
        people.push_back(who);
      }
    }
  }
  return people.empty() || !d.has_others_than(people)
             ? std::string{}
             : d.say(" · 乘车人：{}", " · For {}", d.names(people));
}

// New tickets name their train by its scheduled time, at which a late one does not leave. Both are
// empty otherwise.
struct late_start {
  std::string delay;
  std::string departure;
};

late_start late_start_of(draft const& d, order_news const& news, ticket_route const& route) {
  auto const delay = route.status.departure_delay;
  if (!news.is_sale() || delay <= seconds{0}) {
    return {};
  }
  auto const& from = route.current().from;
  return {d.say(" · 晚点约{}", " · About {} late", local_duration(delay, d.in)),
          d.say("，预计 {} 发车", ", expected to leave {}", d.time(from, from.at + delay))};
}

// A cancellation ends the booking's unpaid changes, perhaps in a record before the one that refunds
// or moves its tickets. So they are found by their holds, which would still be running.
void add_dropped_changes(draft& d) {
  auto const& news = d.update.news.front();
  if (news.kind != letter_kind::train_cancelled && news.kind != letter_kind::order_moved) {
    return;
  }
  for (auto const& order : d.update.booking.orders) {
    if (order.replaces && order.status == order_status::cancelled && !order.routes.empty() &&
        order.created_at <= news.at && news.at < order.expires_at) {
      d.add(
          d.say("您尚未支付的改签（改乘 {}）已取消，无需再支付。",
                "Your unpaid change to {} has been cancelled, and there is nothing to pay for it.",
                local_journey(order.routes.front().current(), d.in)));
    }
  }
}

// The figure that the reader looks for first.
std::string key_fact(draft const& d, letter_kind kind, leg_status const& status) {
  if (kind == letter_kind::platform_changed && !status.departure_platform.empty()) {
    return d.say(" · {} 站台", " · Platform {}", status.departure_platform);
  }
  if (kind != letter_kind::train_delayed) {
    return {};
  }
  auto const delay = std::max(status.departure_delay, status.arrival_delay);
  return delay > seconds{0} ? d.say(" · 晚点约{}", " · About {} late", local_duration(delay, d.in))
                            : d.say(" · 已恢复正点", " · On time again");
}

}  // namespace

void add_news(draft& d) {
  auto const& first = d.update.news.front();
  auto const named = trains_in(d.update, first.kind);
  auto const subject = headline_for(d, first).subject;
  d.content.subject = named.empty()
                          ? d.say("{}（{}）", "{} ({})", subject, d.reference())
                          : d.say("{}：{}{}（{}）", "{}: {}{} ({})", subject,
                                  local_journey(named.front().current(), d.in) +
                                      late_start_of(d, first, named.front()).delay,
                                  named.size() > 1 ? d.say(" 等", " and more") : "", d.reference());
  d.add(d.say("您好！", "Hello,"));
  auto written = std::set<letter_kind>{};
  for (auto const& news : d.update.news) {
    if (written.insert(news.kind).second) {
      d.add(headline_for(d, news).sentence);
      for (auto const& route : trains_in(d.update, news.kind)) {
        auto const late = late_start_of(d, news, route);
        d.add(local_journey(route.current(), d.in) + key_fact(d, news.kind, route.status) +
                  late.delay + late.departure + only_for(d, news.kind, route.current()),
              block_style::highlight);
      }
    }
  }
  auto const& order = d.update.order(first.order);
  if (outbound::is_train_change(first.kind) && order.status == order_status::reserved &&
      !named.empty()) {
    d.add(d.say("这些车票尚未支付，座位保留至 {}。如果行程不再合适，无需支付。",
                "You have not paid for these tickets yet. The seats are held until {}. If the "
                "journey no longer suits you, do not pay.",
                d.time(named.front().current().from, order.expires_at)));
  }
  if (first.job && !named.empty()) {
    d.add(d.say("请在 {1} 前支付 {0}，否则订单将自动取消。",
                "Please pay {} by {}, or the booking will be cancelled.", d.money(order.due),
                d.time(named.front().current().from, order.expires_at)));
  }
  if (auto const amount = returned_by(d.update) - credited_by(d.update); amount > minor_units{}) {
    d.add(d.say("退款金额为 {}。{}", "Your refund is {}. {}", d.money(amount), refund_route(d)));
  }
  add_credit(d);
  add_dropped_changes(d);
}

}  // namespace chepiao::booking_mail
