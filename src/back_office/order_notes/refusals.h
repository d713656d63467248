#pragma once

#include "platform/base/refusal.h"

// The error codes of order notes, resent confirmations, exports and messages.
namespace chepiao::refusal_code {

inline constexpr auto kOrderNotes = std::to_array<refusal_row>({
    {"unknown_note", 404, "该订单没有这条备注", "Note not found"},
    {"too_many_notes", 409, "该订单的备注已达上限，请先删除不需要的备注",
     "This order has reached its limit for notes. Delete one first"},
    {"no_valid_tickets", 409, "该订单没有可使用的车票", "The order has no valid tickets"},
    {"no_email_address", 409, "无法通过邮件或短信联系该客户，请改为打印车票",
     "The customer cannot be reached by email or text. Print the tickets instead"},
    {"email_not_configured", 409, "服务器未配置邮件服务，请改为打印车票",
     "No mail server is configured. Print the tickets instead"},
    {"too_many_resends", 409, "该订单的确认邮件在 24 小时内重发次数过多，请稍后再试",
     "The confirmation has been resent too many times in the last 24 hours. Please try again "
     "later"},
    {"export_too_large", 422, "订单过多，无法一次导出。请缩短日期范围或增加筛选条件",
     "There are too many orders for one file. Choose a shorter period or add a filter"},
    {"no_recipients", 409, "该班次没有可通过邮件联系的乘客",
     "No passenger of this departure can be reached by email"},
    {"too_many_messages", 409, "该班次在 24 小时内发送的通知已达上限，请稍后再试",
     "This departure has reached its limit for messages in 24 hours. Please try again later"},
});

inline constexpr auto unknown_note = refusal_id{kOrderNotes, "unknown_note"};
inline constexpr auto too_many_notes = refusal_id{kOrderNotes, "too_many_notes"};
inline constexpr auto no_valid_tickets = refusal_id{kOrderNotes, "no_valid_tickets"};
inline constexpr auto no_email_address = refusal_id{kOrderNotes, "no_email_address"};
inline constexpr auto email_not_configured = refusal_id{kOrderNotes, "email_not_configured"};
inline constexpr auto too_many_resends = refusal_id{kOrderNotes, "too_many_resends"};
inline constexpr auto export_too_large = refusal_id{kOrderNotes, "export_too_large"};
inline constexpr auto no_recipients = refusal_id{kOrderNotes, "no_recipients"};
inline constexpr auto too_many_messages = refusal_id{kOrderNotes, "too_many_messages"};

}  // namespace chepiao::refusal_code
