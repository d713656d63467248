#pragma once

#include "platform/base/refusal.h"
#include "sales/inventory/refusals.h"

// The error codes of the sales commands.
namespace chepiao::refusal_code {

inline constexpr auto kSales = std::to_array<refusal_row>({
    {"waiting_room", 409, "本次起售需要排队，请先排队等候",
     "There is a queue for this sale. Join the waiting room first"},
    {"admission_invalid", 409, "排队凭证无效、已过期或已使用",
     "Your turn in the queue has expired or was already used. Please join the queue again"},
    {"unknown_sale", 404, "开售计划不存在", "On-sale event not found"},
    {"unknown_departure", 404, "没有这个班次",
     "We cannot find this departure. Please search again"},
    {"unknown_class", 404, "该班次没有这种席别",
     "This class is not available on this departure. Choose another class"},
    {"unknown_seat", 404, "没有这个座位",
     "This seat does not exist on this departure. Choose another seat"},
    {"not_served", 409, "该班次在这两站之间不办理客运",
     "You cannot travel between these stations on this departure. Choose another departure"},
    {"past_date", 422, "日期已过", "This date has passed. Choose a later date"},
    {"departed", 409, "该班次已出发", "This service has already departed"},
    {"not_on_sale", 409, "该日期不在预售期内",
     "Tickets for this date are not on sale. Choose another date"},
    {"not_on_sale_yet", 409, "该日车票今日稍后起售",
     "Tickets for this date go on sale later today"},
    {"departure_cancelled", 409, "该班次当日停运",
     "This departure has been cancelled. Choose another departure"},
    {"already_cancelled", 409, "该班次已停运", "This departure has already been cancelled"},
    {"unknown_formation", 404, "车型不存在", "Vehicle not found"},
    {"same_formation", 409, "该班次已使用此车型", "This departure already uses that vehicle"},
    {"stop_not_reached", 409, "按时刻表，该班次尚未驶向此站。请选择更早的站，或改为缩短运行区间",
     "By its timetable, this departure is not on its way to that stop yet. Choose an earlier stop, "
     "or shorten it instead"},
    {"seat_taken", 409, "所选座位已售出", "That seat has just been taken. Choose another seat"},
    {"overlapping_legs", 422, "同一订单的行程不能重叠",
     "The departures in this order overlap. Each must depart after the previous one arrives"},
    {"connection_broken", 409, "所选班次无法与行程中的其他班次衔接，请另选班次或改签整段行程",
     "This departure does not connect with the rest of the journey. Choose another departure, or "
     "change the whole journey"},
    {"return_before_outward", 409, "返程将早于去程到达，请另选班次或先改签另一程",
     "The return would leave before the outward journey arrives. Choose another departure, or "
     "change the other journey first"},
    {"too_many_changes", 409, "该订单改签次数过多，请退票后重新购买",
     "This booking has been changed too often. Refund the tickets and book again"},
    {"seats_available", 409, "该班次还有余票，请直接购买",
     "Seats are available on this departure, so you can book now without joining the waitlist"},
    {"waitlist_closed", 409, "已过候补截止时间", "The waitlist for this departure has closed"},
    {"too_many_wishes", 422, "候补需求过多",
     "This waitlist request has too many departures, dates or classes. Remove some"},
    {"duplicate_wish", 422, "候补需求重复",
     "The same departure and class are listed twice. Remove one"},
    {"too_many_waiting", 409, "候补订单过多",
     "You have too many waitlist requests. Cancel one first"},
    {"too_many_passengers", 422, "乘车人过多",
     "There are too many passengers for one order. Book them in separate orders"},
    {"duplicate_passenger", 422, "同一证件在订单中重复",
     "Two passengers have the same ID document. Check their details"},
    {"unpaid_order_exists", 409, "您还有未支付的订单，请先支付或取消",
     "You have an unpaid order. Pay for it or cancel it first"},
    {"too_many_orders", 409, "有效订单过多", "You have reached the limit for active orders"},
    {"too_many_cancellations", 409, "由于您取消次数过多，今日将不能继续受理您的订票请求",
     "You have cancelled too many orders today. You can book again tomorrow"},
    {"ticket_exists", 409, "该证件已购有同一乘车日期同一班次的车票",
     "This passenger already has a ticket for this departure"},
    {"journey_conflict", 409, "与该证件已购车票的行程冲突",
     "This passenger already has a ticket for another departure at the same time"},
    {"child_alone", 422, "儿童或陪同人员须与成人同行：同日期、同班次、同席别，到站不得超过成人",
     "A child or companion must travel with an adult, on the same departure and in the same "
     "class, for the whole journey"},
    {"age_does_not_fit", 422, "乘车当日年龄不符合该票种",
     "This passenger's age on the day of travel does not fit this ticket type. Choose another "
     "type"},
    {"student_trips_used_up", 409, "本学年学生优惠次数已用完",
     "This student has used all their discounted journeys for the academic year. Book an adult "
     "ticket"},
    {"unknown_order", 404, "没有这个订单", "Order not found"},
    {"unknown_ticket", 404, "订单中没有这张车票", "This ticket is not part of the order"},
    {"hold_expired", 409, "订单已超过支付时限",
     "The payment deadline has passed and the seats have been released. Please book again"},
    {"not_payable", 409, "订单当前不能支付", "This order is not awaiting payment"},
    {"not_cancellable", 409, "订单当前不能取消", "This order can no longer be cancelled"},
    {"already_refunded", 409, "车票已退", "This ticket has already been refunded"},
    {"change_pending", 409, "车票正在改签，请先支付或取消改签订单",
     "A change to these tickets is awaiting payment. Pay for it or cancel it first"},
    {"quote_outdated", 409, "费用已变化，请重新确认",
     "The price has changed. Check the new price and confirm again"},
    {"quote_expired", 409, "报价已过期，请重新确认",
     "This quote has expired. Check the price and confirm again"},
    {"unsupported_payment_method", 422, "不支持该支付方式",
     "This payment method is not available. Choose another one"},
    {"unknown_payment", 404, "没有这笔支付", "Payment not found"},
    {"payment_pending", 409, "该订单正在支付，请先完成或关闭",
     "Another payment for this order is in progress. Complete or cancel it first"},
    {"payment_mismatch", 409, "支付金额、币种或交易号与订单不符",
     "The amount, currency or transaction ID does not match the payment"},
    {"insufficient_balance", 409, "余额不足", "Your balance is too low. Top it up first"},
    {"unknown_payout", 404, "没有这笔退款", "Refund payment not found"},
    {"already_checked_in", 409, "该车票已检票", "This ticket has already been used"},
    {"check_in_closed", 409, "当前不在检票时间内", "Check-in is not open for this ticket"},
    {"sales_closed", 409, "该班次已停止售票，请选择其他班次",
     "Ticket sales for this departure are closed. Choose another departure"},
    {"catalog_outdated", 409, "当前生效的版本已变化，请检查后重试",
     "Another catalog version has been activated. Review the change and try again"},
    {"catalog_conflict", 409, "已售车票或候补订单将失去班次、停站或座位；请选择改乘或退票",
     "Tickets or waitlist requests would lose their departure, stop or seat; choose to move or "
     "refund them"},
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
inline constexpr auto stop_not_reached = refusal_id{kSales, "stop_not_reached"};
inline constexpr auto seat_taken = refusal_id{kSales, "seat_taken"};
inline constexpr auto overlapping_legs = refusal_id{kSales, "overlapping_legs"};
inline constexpr auto connection_broken = refusal_id{kSales, "connection_broken"};
inline constexpr auto return_before_outward = refusal_id{kSales, "return_before_outward"};
inline constexpr auto too_many_changes = refusal_id{kSales, "too_many_changes"};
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
