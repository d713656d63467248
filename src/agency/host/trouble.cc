#include "agency/host/trouble.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/fare/refusals.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "sales/command/refusals.h"

namespace chepiao::host {
namespace {

constexpr auto kTroubles = std::to_array<trouble_row>({
    {why_not::format, "format", "FORMAT", "指令格式不对", "The command is not understood"},
    {why_not::not_offered, "not_offered", "NOT OFFERED", "本系统不提供此功能",
     "This host does not do that"},
    {why_not::sign_in_first, "sign_in_first", "PLEASE SIGN IN FIRST", "请先用 SI 签到",
     "Sign in with SI first"},
    {why_not::office, "office", "OFFICE", "没有这个 Office，或您不能为它工作",
     "No such office, or you may not work for it"},
    {why_not::authority, "authority", "AUTHORITY", "只有责任 Office 可以这样做",
     "Only the office that booked may do this"},
    {why_not::needs_authority, "needs_authority", "需要授权,请责任OFFICE用RMK TJ AUTH授权",
     "需要责任 Office 授权", "The office that booked has to authorise yours"},
    {why_not::not_yours, "pnr_not_yours", "PNR BELONGS TO ANOTHER USER", "这个记录属于其他用户",
     "This booking belongs to another user"},
    {why_not::no_pnr, "no_pnr", "NO PNR", "没有这个记录", "There is no such booking"},
    {why_not::no_segment, "no_segment", "NO SEGMENT", "还没有行程", "There is no journey yet"},
    {why_not::element, "element", "ELE NBR", "没有这个编号的项", "No element has this number"},
    {why_not::seats_names, "seats_names", "SEATS/NAMES", "姓名数与座位数不一致",
     "There are not as many names as seats"},
    {why_not::no_contact, "no_contact", "CONTACT ELEMENT MISSING", "缺少联系方式",
     "A contact is missing: CT or OSI"},
    {why_not::ticket_date, "ticket_date", "CHECK TKT DATE", "出票时限的日期不对",
     "The date of the time limit is wrong"},
    {why_not::ticket_time, "ticket_time", "CHECK TKT TIME", "出票时限的时间不对",
     "The time of the time limit is wrong"},
    {why_not::in_progress, "in_progress", "PLEASE WAIT - TRANSACTION IN PROGRESS",
     "上一条指令还在处理", "The last command is still being done"},
    {why_not::modified, "modified", "SIMULTANEOUS MODIFICATION-REENTER MODIFICATION",
     "记录已被他人修改，请重新提取", "Somebody else changed the booking: retrieve it again"},
    {why_not::idle, "idle", "MAX TIME FOR EOT - IGNORE PNR AND RESTART", "太久没有封口，请重新开始",
     "It was not ended in time: begin again"},
    {why_not::duplicate_segment, "duplicate_segment", "DUPLICATE SEGMENT", "行程重复",
     "The journey is there already"},
    {why_not::continuity, "continuity", "CHECK CONTINUITY", "行程时间有冲突",
     "The journeys overlap"},
    {why_not::foid, "foid", "INVALID FOID", "证件号码不对", "The identity document is not valid"},
    {why_not::no_foid, "no_foid", "请输入证件信息", "缺少证件信息",
     "An identity document is missing: SSR FOID"},
    {why_not::date, "date", "DATE", "日期不对", "The date is wrong"},
    {why_not::time, "time", "TIME", "时间不对", "The time is wrong"},
    {why_not::place_class, "class", "CLASS", "没有这个席别", "There is no such class"},
    {why_not::city_pair, "city_pair", "CITY PAIR", "没有这个车站", "There is no such station"},
    {why_not::no_routing, "no_routing", "NO ROUTING", "当天没有直达车次",
     "No train runs that way on this day"},
    {why_not::schedule_change, "schedule_change", "SCHEDULE CHANGE - CHECK SEGMENTS",
     "时刻表已变更，请核对行程后重试",
     "The timetable has changed: check the journey and try again"},
    {why_not::no_fare, "no_fare", "PLEASE PAT FIRST", "请先用 PAT 计价",
     "Ask for the fare with PAT first"},
    {why_not::ticketed, "ticketed", "TICKETED - REFUND WITH TRFD", "已出票，请用 TRFD 退票",
     "It is ticketed: refund it with TRFD"},
    {why_not::ticketed_already, "ticketed_already", "TICKETED ALREADY - SEE DETR:CN", "已经出过票",
     "It is ticketed already"},
    {why_not::split_unpaid, "split_unpaid", "SPLIT AFTER TICKETING",
     "未出票的记录一次付清，出票后才能分离",
     "What is not paid is paid as one: split it when it is ticketed"},
    {why_not::passenger_unpaid, "passenger_unpaid",
     "CANCEL PASSENGERS AFTER TICKETING, OR XEPNR AND BOOK AGAIN", "未出票的座位只能一起取消",
     "Seats that are not paid are given back all or none"},
    {why_not::one_waitlist, "one_waitlist", "WAITLIST ONE SEGMENT ALONE", "候补行程须单独成记录",
     "What is waited for stands alone in a booking"},
    {why_not::booked, "booked", "PNR IS BOOKED - MAKE ANOTHER", "记录已生成，行程和姓名不能增加",
     "Journeys and names cannot be added any more"},
    {why_not::too_much, "too_much", "TOO MANY ELEMENTS", "内容太多或太长",
     "Too many elements, or too long a text"},
    {why_not::no_ticket, "no_ticket", "ET TICKET NUMBER IS NOT EXIST", "没有这张票",
     "There is no such ticket"},
    {why_not::no_display, "no_display", "NO DISPLAY", "没有可显示的内容",
     "There is nothing to show"},
    {why_not::finish_first, "finish_first", "FINISH OR IGNORE", "请先封口或还原",
     "End it with @ or ignore it with IG first"},
    {why_not::busy, "overloaded", "SYSTEM BUSY - TRY AGAIN", "系统繁忙，请稍后再试",
     "Too much to do: try again"},
    {why_not::too_many_sessions, "too_many_sessions", "TOO MANY SESSIONS", "会话太多",
     "Too many sessions are open"},
    {why_not::failed, "failed", "SYSTEM ERROR - RETRIEVE BEFORE YOU REPEAT",
     "系统出错，重复之前请先查询", "Something broke: look before you repeat it"},
    {why_not::passenger_type, "passenger_type", "NO SUCH PASSENGER TYPE - SEE FD",
     "没有这个旅客类型", "There is no such passenger type"},
    {why_not::change_open, "change_open", "CHANGE ENTERED - REISSUE WITH TRI, OR IG",
     "改签尚未完成，请用 TRI 办理或用 IG 放弃",
     "A change has been entered: carry it out with TRI, or drop it with IG"},
    {why_not::which_segment, "which_segment", "WHICH SEGMENT OR PASSENGER? - SEE HELP:TRI",
     "无法确定要更改的行程，请指明行程或旅客，或分次办理",
     "It is unclear which tickets are meant: name the segment or passenger, or change them one by "
     "one"},
});

struct core_line {
  refusal_id code;
  std::string_view line;
};

constexpr auto kUnableToSell = std::string_view{"UNABLE TO SELL.PLEASE CHECK THE AVAILABILITY"};
// The screen lines for the core's refusals. Scripts match them, so they do not follow a rewording
// of the API's error texts.
constexpr auto kCoreLines = std::to_array<core_line>({
    {refusal_code::sold_out, kUnableToSell},
    {refusal_code::not_admitted, kUnableToSell},
    {refusal_code::seat_taken, kUnableToSell},
    {refusal_code::departure_cancelled, "TRAIN CANCELLED"},
    {refusal_code::sales_closed, "SALES CLOSED"},
    {refusal_code::ticket_exists, "DUPLICATE SEGMENT"},
    {refusal_code::duplicate_passenger, "DUPLICATE NAME"},
    {refusal_code::journey_conflict, "CHECK CONTINUITY"},
    {refusal_code::overlapping_legs, "CHECK CONTINUITY"},
    {refusal_code::connection_broken, "CHECK CONTINUITY"},
    {refusal_code::return_before_outward, "CHECK CONTINUITY"},
    {refusal_code::unknown_class, "CLASS"},
    {refusal_code::past_date, "DATE"},
    {refusal_code::departed, "DEPARTED"},
    {refusal_code::not_on_sale, "NOT ON SALE"},
    {refusal_code::not_on_sale_yet, "NOT ON SALE YET"},
    {refusal_code::unknown_order, "NO PNR"},
    {refusal_code::insufficient_balance, "INSUFFICIENT BALANCE"},
    {refusal_code::hold_expired, "TIME LIMIT PASSED - SEATS ARE RELEASED"},
    {refusal_code::overloaded, "SYSTEM BUSY - TRY AGAIN"},
    {refusal_code::unpaid_order_exists, "TICKET OR CANCEL YOUR UNPAID PNR FIRST"},
    {refusal_code::invalid_field, "A FIELD IS MISSING OR NOT VALID"},
    {refusal_code::not_allowed, "YOU ARE NOT ALLOWED TO DO THIS"},
    {refusal_code::unauthenticated, "PLEASE SIGN IN"},
    {refusal_code::rate_limited, "TOO MANY REQUESTS; PLEASE SLOW DOWN"},
    {refusal_code::stopping, "THE SERVICE IS RESTARTING; PLEASE TRY AGAIN"},
    {refusal_code::storage_full, "STORAGE IS FULL; NO CHANGES FOR THE MOMENT"},
    {refusal_code::storage_failed, "SYSTEM ERROR - TRY AGAIN LATER"},
    {refusal_code::idempotency_key_reused, "THIS IDEMPOTENCY-KEY WAS USED FOR A DIFFERENT REQUEST"},
    {refusal_code::not_found, "THERE IS NOTHING AT THIS ADDRESS"},
    {refusal_code::waiting_room, "THIS SALE HAS A WAITING ROOM; PLEASE ENTER IT FIRST"},
    {refusal_code::unknown_departure, "THERE IS NO SUCH DEPARTURE"},
    {refusal_code::unknown_seat, "THERE IS NO SUCH SEAT"},
    {refusal_code::not_served, "THIS DEPARTURE DOES NOT CARRY PASSENGERS BETWEEN THESE STATIONS"},
    {refusal_code::wish_not_met, "NO FREE SEATS MEET THIS WISH"},
    {refusal_code::too_many_passengers, "TOO MANY PASSENGERS"},
    {refusal_code::too_many_orders, "TOO MANY OPEN ORDERS"},
    {refusal_code::too_many_cancellations,
     "YOU HAVE CANCELLED TOO OFTEN TODAY; PLEASE COME BACK TOMORROW"},
    {refusal_code::child_alone,
     "A CHILD TRAVELS WITH AN ADULT: SAME DEPARTURE AND CLASS, AND NOT FARTHER THAN THE ADULT"},
    {refusal_code::age_does_not_fit, "AGE DOES NOT FIT THIS KIND OF TICKET ON THE DAY OF TRAVEL"},
    {refusal_code::student_trips_used_up, "THE REDUCED JOURNEYS OF THIS ACADEMIC YEAR ARE USED UP"},
    {refusal_code::unknown_ticket, "THE ORDER HAS NO SUCH TICKET"},
    {refusal_code::not_payable, "THIS ORDER CANNOT BE PAID NOW"},
    {refusal_code::not_cancellable, "THIS ORDER CANNOT BE CANCELLED NOW"},
    {refusal_code::already_refunded, "THE TICKET HAS BEEN REFUNDED ALREADY"},
    {refusal_code::change_pending,
     "THESE TICKETS ARE BEING CHANGED; PAY OR CANCEL THAT CHANGE FIRST"},
    {refusal_code::quote_outdated, "THE COST HAS CHANGED; PLEASE ASK FOR IT AGAIN"},
    {refusal_code::payment_pending, "ANOTHER PAYMENT OF THIS ORDER IS UNDER WAY"},
    {refusal_code::payment_mismatch, "AMOUNT, CURRENCY OR TRANSACTION DO NOT MATCH THE PAYMENT"},
    {refusal_code::already_checked_in, "THE TICKET HAS BEEN USED AT A GATE ALREADY"},
    {refusal_code::no_fare, "THERE IS NO FARE FOR THIS JOURNEY"},
    {refusal_code::not_refundable, "THESE TICKETS CANNOT BE REFUNDED NOW"},
    {refusal_code::too_many_lap_children,
     "AN ADULT CAN HAVE ONLY ONE CHILD ON THE LAP; REFUND OR CHANGE A LAP CHILD'S TICKET TOO"},
});

static_assert(covers_enum(kTroubles, [](auto const& row) { return row.why; }));

}  // namespace

std::unexpected<trouble> no(why_not why, std::string_view detail) {
  auto const& row = enum_entry(kTroubles, why);
  auto out = trouble{
      .code = std::string{row.code}, .line = std::string{row.line}, .zh = row.zh, .en = row.en};
  if (!detail.empty()) {
    out.line += ' ';
    out.line += detail;
  }
  return std::unexpected{std::move(out)};
}

std::unexpected<trouble> no(why_not why, refusal_row const& reason, std::string_view detail) {
  auto out = no(why, detail);
  out.error().zh = reason.text_zh;
  out.error().en = reason.text_en;
  return out;
}

std::unexpected<trouble> no(refusal const& why) {
  auto const& row = row_of(why.code);
  auto const* const known = std::ranges::find(kCoreLines, why.code, &core_line::code);
  return std::unexpected{trouble{
      .code = std::string{row.wire_code},
      .line = known != kCoreLines.end() ? std::string{known->line} : upper_case(row.text_en),
      .zh = row.text_zh,
      .en = row.text_en}};
}

std::unexpected<trouble> refuse_after_sale(refusal const& why) {
  return no(why.code == refusal_code::unknown_order ? refusal{refusal_code::departed} : why);
}

}  // namespace chepiao::host
