#pragma once

#include "platform/base/refusal.h"
#include "sales/inventory/refusals.h"

// The error codes of the sales commands.
namespace chepiao::refusal_code {

inline constexpr auto kSales = std::to_array<refusal_row>({
    {"waiting_room", 409, "本次起售需要排队，请先进入候车室",
     "This sale has a waiting room; please enter it first"},
    {"admission_invalid", 409, "排队凭证无效、已过期或已使用",
     "This admission is not valid, or no longer"},
    {"unknown_sale", 404, "没有这次起售", "There is no such sale"},
    {"unknown_departure", 404, "没有这个车次", "There is no such departure"},
    {"unknown_class", 404, "该车次没有这种席别", "This departure has no such class"},
    {"unknown_seat", 404, "没有这个座位", "There is no such seat"},
    {"not_served", 409, "该车次在这两站之间不办理客运",
     "This departure does not carry passengers between these stations"},
    {"past_date", 422, "日期已过", "This date is in the past"},
    {"departed", 409, "列车已开", "The departure has left"},
    {"not_on_sale", 409, "该日期不在预售期内", "This date is not on sale"},
    {"not_on_sale_yet", 409, "该日车票今日稍后起售", "Tickets for this day go on sale later today"},
    {"departure_cancelled", 409, "该车次当日停运", "This departure does not run"},
    {"already_cancelled", 409, "该车次已停运", "This departure is cancelled already"},
    {"unknown_formation", 404, "没有这种车底", "There are no such coaches"},
    {"same_formation", 409, "该车次已使用这种车底", "This departure has these coaches already"},
    {"seat_taken", 409, "所选座位已售出", "The chosen seat is taken"},
    {"overlapping_legs", 422, "同一订单的行程不能重叠", "The legs of one order may not overlap"},
    {"seats_available", 409, "该车次还有余票，请直接购买",
     "Seats are free; please buy them instead of waiting"},
    {"waitlist_closed", 409, "已过候补截止时间", "It is too late to wait for this departure"},
    {"too_many_wishes", 422, "候补需求过多", "Too many wishes, days or trains in one request"},
    {"duplicate_wish", 422, "候补需求重复", "The same wish stands twice"},
    {"too_many_waiting", 409, "候补订单过多", "Too many requests of this account are waiting"},
    {"too_many_passengers", 422, "乘车人过多", "Too many passengers"},
    {"duplicate_passenger", 422, "同一证件在订单中重复", "One document stands twice in this order"},
    {"unpaid_order_exists", 409, "您还有未支付的订单，请先支付或取消",
     "You have an unpaid order; pay or cancel it first"},
    {"too_many_orders", 409, "有效订单过多", "Too many open orders"},
    {"too_many_cancellations", 409, "由于您取消次数过多，今日将不能继续受理您的订票请求",
     "You have cancelled too often today; please come back tomorrow"},
    {"ticket_exists", 409, "该证件已购有同一乘车日期同一车次的车票",
     "This document already has a ticket for this departure"},
    {"journey_conflict", 409, "与该证件已购车票的行程冲突",
     "This document has a ticket for another journey at that time"},
    {"child_alone", 422, "儿童须与成人同行：同日期、同车次、同席别，到站不得超过成人",
     "A child travels with an adult: same departure and class, and not farther than the adult"},
    {"age_does_not_fit", 422, "乘车当日年龄不符合该票种",
     "Too old for this kind of ticket on the day of travel"},
    {"student_trips_used_up", 409, "本学年学生优惠次数已用完",
     "The reduced journeys of this academic year are used up"},
    {"unknown_order", 404, "没有这个订单", "There is no such order"},
    {"unknown_ticket", 404, "订单中没有这张车票", "The order has no such ticket"},
    {"hold_expired", 409, "订单已超过支付时限", "The time to pay has run out"},
    {"not_payable", 409, "订单当前不能支付", "This order cannot be paid now"},
    {"not_cancellable", 409, "订单当前不能取消", "This order cannot be cancelled now"},
    {"already_refunded", 409, "车票已退", "The ticket has been refunded already"},
    {"change_pending", 409, "车票正在改签，请先支付或取消改签订单",
     "These tickets are being changed; pay or cancel that change first"},
    {"quote_outdated", 409, "费用已变化，请重新确认",
     "The cost has changed; please ask for it again"},
    {"quote_expired", 409, "报价已过期，请重新确认",
     "This quote has run out; please ask for it again"},
    {"unsupported_payment_method", 422, "不支持该支付方式", "This payment method is not supported"},
    {"unknown_payment", 404, "没有这笔支付", "There is no such payment"},
    {"payment_pending", 409, "该订单正在支付，请先完成或关闭",
     "Another payment of this order is under way"},
    {"payment_mismatch", 409, "支付金额、币种或交易号与订单不符",
     "Amount, currency or transaction do not match the payment"},
    {"insufficient_balance", 409, "余额不足", "The balance is too low"},
    {"unknown_payout", 404, "没有这笔退款", "There is no such payout"},
    {"already_checked_in", 409, "该车票已检票", "The ticket has been used at a gate already"},
    {"check_in_closed", 409, "当前不在检票时间内", "The ticket cannot be checked in at this time"},
    {"sales_closed", 409, "该车次已暂停售票", "Sales for this departure are closed"},
    {"catalog_outdated", 409, "当前生效的版本已变化，请检查后重试",
     "Another catalog version has come into force; review the change and try again"},
    {"catalog_conflict", 409, "已售车票或候补订单将失去车次、停站或座位；请选择改乘或退票",
     "Tickets or waitlist requests would lose their train, stop or seat; choose to move or refund "
     "them"},
});

inline constexpr auto waiting_room = refusal_id{kSales, "waiting_room"};
inline constexpr auto admission_invalid = refusal_id{kSales, "admission_invalid"};
inline constexpr auto unknown_sale = refusal_id{kSales, "unknown_sale"};
inline constexpr auto unknown_departure = refusal_id{kSales, "unknown_departure"};
inline constexpr auto unknown_class = refusal_id{kSales, "unknown_class"};
inline constexpr auto unknown_seat = refusal_id{kSales, "unknown_seat"};
inline constexpr auto not_served = refusal_id{kSales, "not_served"};
inline constexpr auto past_date = refusal_id{kSales, "past_date"};
inline constexpr auto departed = refusal_id{kSales, "departed"};
inline constexpr auto not_on_sale = refusal_id{kSales, "not_on_sale"};
inline constexpr auto not_on_sale_yet = refusal_id{kSales, "not_on_sale_yet"};
inline constexpr auto departure_cancelled = refusal_id{kSales, "departure_cancelled"};
inline constexpr auto already_cancelled = refusal_id{kSales, "already_cancelled"};
inline constexpr auto unknown_formation = refusal_id{kSales, "unknown_formation"};
inline constexpr auto same_formation = refusal_id{kSales, "same_formation"};
inline constexpr auto seat_taken = refusal_id{kSales, "seat_taken"};
inline constexpr auto overlapping_legs = refusal_id{kSales, "overlapping_legs"};
inline constexpr auto seats_available = refusal_id{kSales, "seats_available"};
inline constexpr auto waitlist_closed = refusal_id{kSales, "waitlist_closed"};
inline constexpr auto too_many_wishes = refusal_id{kSales, "too_many_wishes"};
inline constexpr auto duplicate_wish = refusal_id{kSales, "duplicate_wish"};
inline constexpr auto too_many_waiting = refusal_id{kSales, "too_many_waiting"};
inline constexpr auto too_many_passengers = refusal_id{kSales, "too_many_passengers"};
inline constexpr auto duplicate_passenger = refusal_id{kSales, "duplicate_passenger"};
inline constexpr auto unpaid_order_exists = refusal_id{kSales, "unpaid_order_exists"};
inline constexpr auto too_many_orders = refusal_id{kSales, "too_many_orders"};
inline constexpr auto too_many_cancellations = refusal_id{kSales, "too_many_cancellations"};
inline constexpr auto ticket_exists = refusal_id{kSales, "ticket_exists"};
inline constexpr auto journey_conflict = refusal_id{kSales, "journey_conflict"};
inline constexpr auto child_alone = refusal_id{kSales, "child_alone"};
inline constexpr auto age_does_not_fit = refusal_id{kSales, "age_does_not_fit"};
inline constexpr auto student_trips_used_up = refusal_id{kSales, "student_trips_used_up"};
inline constexpr auto unknown_order = refusal_id{kSales, "unknown_order"};
inline constexpr auto unknown_ticket = refusal_id{kSales, "unknown_ticket"};
inline constexpr auto hold_expired = refusal_id{kSales, "hold_expired"};
inline constexpr auto not_payable = refusal_id{kSales, "not_payable"};
inline constexpr auto not_cancellable = refusal_id{kSales, "not_cancellable"};
inline constexpr auto already_refunded = refusal_id{kSales, "already_refunded"};
inline constexpr auto change_pending = refusal_id{kSales, "change_pending"};
inline constexpr auto quote_outdated = refusal_id{kSales, "quote_outdated"};
inline constexpr auto quote_expired = refusal_id{kSales, "quote_expired"};
inline constexpr auto unsupported_payment_method = refusal_id{kSales, "unsupported_payment_method"};
inline constexpr auto unknown_payment = refusal_id{kSales, "unknown_payment"};
inline constexpr auto payment_pending = refusal_id{kSales, "payment_pending"};
inline constexpr auto payment_mismatch = refusal_id{kSales, "payment_mismatch"};
inline constexpr auto insufficient_balance = refusal_id{kSales, "insufficient_balance"};
inline constexpr auto unknown_payout = refusal_id{kSales, "unknown_payout"};
inline constexpr auto already_checked_in = refusal_id{kSales, "already_checked_in"};
inline constexpr auto check_in_closed = refusal_id{kSales, "check_in_closed"};
inline constexpr auto sales_closed = refusal_id{kSales, "sales_closed"};
inline constexpr auto catalog_outdated = refusal_id{kSales, "catalog_outdated"};
inline constexpr auto catalog_conflict = refusal_id{kSales, "catalog_conflict"};

}  // namespace chepiao::refusal_code
