#pragma once

#include "platform/base/refusal.h"

// The error codes of products, passes and vouchers.
namespace chepiao::refusal_code {

inline constexpr auto kProducts = std::to_array<refusal_row>({
    {"unknown_product", 404, "没有此产品，请刷新后重新选择",
     "This product does not exist. Reload and choose again"},
    {"product_not_offered", 409, "此产品不适用于该行程或乘客，或已停售，请选择其他产品",
     "This product is not offered for this journey or passenger. Choose another"},
    {"product_sold_out", 409, "此票价已售完，请选择其他票价",
     "This fare is sold out. Choose another fare"},
    {"extra_sold_out", 409, "此附加服务在该区间已订满",
     "There is no room left for this extra on this journey"},
    {"too_many_extras", 409, "此附加服务的数量超过了每张车票的上限",
     "That is more of this extra than one ticket can have"},
    {"extras_unchanged", 409, "附加服务没有变化", "The tickets already have exactly these extras"},
    {"extra_for_part_of_journey", 409,
     "此附加服务只覆盖行程的一部分，请为每一程都添加，或确认只需其中几程",
     "This extra would cover only a part of the journey. Add it to every leg, or confirm that a "
     "part will do"},
    {"seat_kept_for_extra", 409, "此座位留给预订了轮椅位等附加服务的乘客，请选择其他座位",
     "This seat is kept for passengers with an extra such as a wheelchair place. Choose another"},
    {"unknown_pass", 404, "未找到此乘客的通票", "This passenger has no such pass"},
    {"pass_not_valid", 409, "通票不适用于此行程或日期",
     "The pass is not valid for this journey or day"},
    {"pass_used_up", 409, "通票的剩余次数不足", "The pass has too few rides left"},
    {"pass_has_reservations", 409, "通票还有未乘坐的预订，请先退订",
     "The pass has reservations that are still ahead. Cancel them first"},
    {"unknown_voucher", 404, "代金券不存在或已用完，请检查后重新输入",
     "This voucher does not exist or has been spent. Check the code and try again"},
    {"voucher_not_applicable", 409, "此订单不能使用代金券",
     "A voucher cannot be used for this order"},
    {"gift_card_used", 409, "礼品卡已使用，不能退款",
     "The gift card has been used, so it cannot be refunded"},
    {"too_many_tickets", 422, "一个订单最多 252 张车票（每人每程一张），请将各程或乘车人分开下单",
     "An order can have 252 tickets, one for each passenger and leg. Book each direction on its "
     "own, or split the group"},
    {"voucher_blocked", 409, "购买此代金券的付款已被撤回或存在争议，暂不能使用，请联系我们",
     "This voucher cannot be used, because its payment was reversed or is disputed. Please contact "
     "us"},
    {"pass_blocked", 409, "购买此通票的付款已被撤回或存在争议，暂不能使用，请联系我们",
     "This pass cannot be used, because its payment was reversed or is disputed. Please contact "
     "us"},
    {"test_purchase", 409, "此代金券或通票是在测试模式下购买的，不能用于正式购票",
     "This voucher or pass was bought in test mode, so it cannot pay for real tickets"},
    {"own_voucher", 403, "员工不能将自己发放、售出或有权查看的代金券用于本人订单",
     "Staff cannot spend a voucher that they issued, sold or may look up"},
    {"already_void", 409, "此代金券或通票已作废或已失效",
     "This voucher or pass is already void, or has ended"},
    {"test_and_real_money", 409, "同一订单不能混用测试付款与真实的款项、代金券或通票",
     "A booking cannot have both a test payment and real money, vouchers or passes"},
    {"test_payment_not_allowed", 403, "网上购票尚未开通，请到售票窗口购票",
     "Online sales have not opened yet. Please buy your ticket at a counter"},
    {"fares_not_set", 409, "运营方尚未设定票价，暂不能售票",
     "Tickets are not on sale yet, because the operator has not set its fares"},
});

inline constexpr auto unknown_product = refusal_id{kProducts, "unknown_product"};
inline constexpr auto product_not_offered = refusal_id{kProducts, "product_not_offered"};
inline constexpr auto product_sold_out = refusal_id{kProducts, "product_sold_out"};
inline constexpr auto extra_sold_out = refusal_id{kProducts, "extra_sold_out"};
inline constexpr auto too_many_extras = refusal_id{kProducts, "too_many_extras"};
inline constexpr auto extras_unchanged = refusal_id{kProducts, "extras_unchanged"};
inline constexpr auto extra_for_part_of_journey =
    refusal_id{kProducts, "extra_for_part_of_journey"};
inline constexpr auto seat_kept_for_extra = refusal_id{kProducts, "seat_kept_for_extra"};
inline constexpr auto unknown_pass = refusal_id{kProducts, "unknown_pass"};
inline constexpr auto pass_not_valid = refusal_id{kProducts, "pass_not_valid"};
inline constexpr auto pass_used_up = refusal_id{kProducts, "pass_used_up"};
inline constexpr auto pass_has_reservations = refusal_id{kProducts, "pass_has_reservations"};
inline constexpr auto unknown_voucher = refusal_id{kProducts, "unknown_voucher"};
inline constexpr auto voucher_not_applicable = refusal_id{kProducts, "voucher_not_applicable"};
inline constexpr auto gift_card_used = refusal_id{kProducts, "gift_card_used"};
inline constexpr auto too_many_tickets = refusal_id{kProducts, "too_many_tickets"};
inline constexpr auto voucher_blocked = refusal_id{kProducts, "voucher_blocked"};
inline constexpr auto pass_blocked = refusal_id{kProducts, "pass_blocked"};
inline constexpr auto test_purchase = refusal_id{kProducts, "test_purchase"};
inline constexpr auto own_voucher = refusal_id{kProducts, "own_voucher"};
inline constexpr auto already_void = refusal_id{kProducts, "already_void"};
inline constexpr auto test_and_real_money = refusal_id{kProducts, "test_and_real_money"};
inline constexpr auto test_payment_not_allowed = refusal_id{kProducts, "test_payment_not_allowed"};
inline constexpr auto fares_not_set = refusal_id{kProducts, "fares_not_set"};

}  // namespace chepiao::refusal_code
