// Takes the place of dotnet.exe, which the runtime packs lack, and of each program's .exe, which a build on Linux does not produce.
// Like those, it only calls hostfxr, which runs NAME.dll if there is one next to NAME.exe, and otherwise acts as the dotnet command.
#include <stdio.h>
#include <windows.h>

typedef int (*hostfxr_main)(int argc, wchar_t **argv, const wchar_t *host, const wchar_t *root, const wchar_t *app);

int wmain(int argc, wchar_t **argv)
{
    static wchar_t host[4096], app[4096], library[4096];
    const wchar_t *root = _wgetenv(L"DOTNET_ROOT");
    DWORD length = GetModuleFileNameW(NULL, host, ARRAYSIZE(host));
    swprintf(app, ARRAYSIZE(app), L"%.*ls.dll", (int)(length - wcslen(L".exe")), host);
    swprintf(library, ARRAYSIZE(library), L"%ls\\hostfxr.dll", root ? root : L"");

    hostfxr_main run = (hostfxr_main)GetProcAddress(LoadLibraryW(library), "hostfxr_main_startupinfo");
    if (!run)
    {
        fprintf(stderr, "Cannot load %ls. Is DOTNET_ROOT set?\n", library);
        return 1;
    }

    return run(argc, argv, host, root, app);
}
