#pragma once

#include "platform/base/refusal.h"

// The error codes of order notes and resent confirmations.
namespace chepiao::refusal_code {

inline constexpr auto kOrderNotes = std::to_array<refusal_row>({
    {"unknown_note", 404, "该订单没有这条备注", "Note not found"},
    {"too_many_notes", 409, "该订单的备注已达上限，请先删除不需要的备注",
     "This order has reached its limit for notes. Delete one first"},
    {"no_valid_tickets", 409, "该订单没有可使用的车票", "The order has no valid tickets"},
    {"no_email_address", 409, "该客户没有已验证的邮箱，请改为打印车票",
     "The customer has no verified email address. Print the tickets instead"},
    {"email_not_configured", 409, "服务器未配置邮件服务，请改为打印车票",
     "No mail server is configured. Print the tickets instead"},
    {"too_many_resends", 409, "该订单的确认邮件在 24 小时内重发次数过多，请稍后再试",
     "The confirmation has been resent too many times in the last 24 hours. Please try again "
     "later"},
});

inline constexpr auto unknown_note = refusal_id{kOrderNotes, "unknown_note"};
inline constexpr auto too_many_notes = refusal_id{kOrderNotes, "too_many_notes"};
inline constexpr auto no_valid_tickets = refusal_id{kOrderNotes, "no_valid_tickets"};
inline constexpr auto no_email_address = refusal_id{kOrderNotes, "no_email_address"};
inline constexpr auto email_not_configured = refusal_id{kOrderNotes, "email_not_configured"};
inline constexpr auto too_many_resends = refusal_id{kOrderNotes, "too_many_resends"};

}  // namespace chepiao::refusal_code
