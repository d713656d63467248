#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "notify/outbox/delivery_queue.h"
#include "notify/outbox/letter_rows.h"
#include "notify/push/notice.h"
#include "platform/base/instant.h"

// The format of messages.db: notices as rows of a delivery queue. A row's kind is the event, and
// its recipient is the name of the channel.

namespace chepiao::channels {

// Opens or creates the file, and converts one of schema version 1, which had a table of its own.
// Throws unusable_database, sql::error.
outbound::letter_rows open_message_store(std::filesystem::path const&);

// No encryption: the file holds no keys or tokens, and only its owner can read it.
outbound::letter_seal plaintext_seal();

outbound::new_message encode_notice(notice const&,
                                    std::string channel,
                                    std::string title,
                                    instant now);
// Throws corrupt_bytes.
notice decode_notice(outbound::letter_row const&, std::string_view content);
event stored_event(outbound::letter_row const&);  // event::test if it is unknown

}  // namespace chepiao::channels
