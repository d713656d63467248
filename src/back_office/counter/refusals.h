#pragma once

#include "platform/base/refusal.h"

// The error codes of counter sales and cash shifts.
namespace chepiao::refusal_code {

inline constexpr auto kCounter = std::to_array<refusal_row>({
    {"unknown_shift", 404, "当班记录不存在", "Shift not found"},
    {"shift_already_open", 409, "您的上一班还未结账，请先结账",
     "You already have an open shift. Close it first"},
    {"shift_closed", 409, "这一班已经结账", "This shift is already closed"},
    {"shift_required", 409, "请先开班，再办理退款", "Open a shift before you pay out money"},
    {"cash_not_up_to_date", 503, "现金记录尚未更新完毕，请稍后重试",
     "Cash records are still being updated. Please try again in a moment"},
    {"not_counter_order", 409, "只能取消窗口订单或未支付的改签订单",
     "Only a counter sale or an unpaid change can be cancelled here"},
    {"unknown_tender", 422, "没有此收款方式，请刷新后重新选择",
     "This tender is not accepted. Reload and choose another"},
    {"not_own_sale", 409, "只能作废本人在当前班内售出的订单，请改为办理退票",
     "You can void only a sale that you made in your open shift. Refund it instead"},
    {"voucher_exceeds_fees", 409, "代金券金额超过了此预订尚未退还的手续费",
     "The voucher is worth more than the fees that this booking has not had back"},
    {"too_many_transfers", 409, "本班的现金存取次数已达上限，请结账后重新开班",
     "This shift has reached its limit of cash transfers. Close it and open a new one"},
    {"shift_not_closed", 409, "这一班还未结账，无需更正",
     "This shift is still open, so it has no count to correct"},
    {"own_shift", 403, "不能更正本人的当班记录，请交由同事办理",
     "You cannot correct your own shift. Ask a colleague"},
    {"count_unchanged", 409, "金额与当前记录的实点现金相同", "This is already the recorded count"},
    {"too_many_corrections", 409, "本班的更正次数已达上限",
     "This shift has reached its limit of corrections"},
    {"own_sale", 403, "不能更正本人收取的款项，请交由同事办理",
     "You cannot correct a payment that you took. Ask a colleague"},
    {"reseller_suspended", 403, "您的售票已被暂停，请联系运营方。退票不受影响",
     "Your sales are suspended. Ask the operator. You can still refund"},
    {"paid_from_agency_funds", 409,
     "这笔票款由代理的账户余额支付，退款会自动原路退回，不能另行支付",
     "An agency's funds paid for this, and the refund goes back to them by itself. It cannot be "
     "paid out in another way"},
});

inline constexpr auto unknown_shift = refusal_id{kCounter, "unknown_shift"};
inline constexpr auto shift_already_open = refusal_id{kCounter, "shift_already_open"};
inline constexpr auto shift_closed = refusal_id{kCounter, "shift_closed"};
inline constexpr auto shift_required = refusal_id{kCounter, "shift_required"};
inline constexpr auto cash_not_up_to_date = refusal_id{kCounter, "cash_not_up_to_date"};
inline constexpr auto not_counter_order = refusal_id{kCounter, "not_counter_order"};
inline constexpr auto unknown_tender = refusal_id{kCounter, "unknown_tender"};
inline constexpr auto not_own_sale = refusal_id{kCounter, "not_own_sale"};
inline constexpr auto voucher_exceeds_fees = refusal_id{kCounter, "voucher_exceeds_fees"};
inline constexpr auto too_many_transfers = refusal_id{kCounter, "too_many_transfers"};
inline constexpr auto shift_not_closed = refusal_id{kCounter, "shift_not_closed"};
inline constexpr auto paid_from_agency_funds = refusal_id{kCounter, "paid_from_agency_funds"};
inline constexpr auto reseller_suspended = refusal_id{kCounter, "reseller_suspended"};
inline constexpr auto own_shift = refusal_id{kCounter, "own_shift"};
inline constexpr auto count_unchanged = refusal_id{kCounter, "count_unchanged"};
inline constexpr auto too_many_corrections = refusal_id{kCounter, "too_many_corrections"};
inline constexpr auto own_sale = refusal_id{kCounter, "own_sale"};

}  // namespace chepiao::refusal_code
