#pragma once

#include <span>

#include "platform/base/embedded_file.h"

namespace chepiao {

// The files of locales/, with paths like "/de/email.json".
std::span<embedded_file const> locale_files();

}  // namespace chepiao
